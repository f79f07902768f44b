/** Registers that were encrypted with a combination of two keys. */
import { expect, it } from "vitest";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import { allJoinedKeys } from "@skein/shared/space/writing-key.ts";
import { eventually, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { jpegHeader } from "../../support/jpeg-header.ts";
import { rotate } from "../../support/turnover.ts";

it("a profile photo is visible to others even if it is encrypted with a temporary key that a device uses while catching up", async () => {
  const world = new AppWorld();
  world.relay();
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await rotate(ana.space, 2);
  const { core } = ben.space;
  await expect.poll(() => core.record.get().contentKeys, eventually).toHaveLength(3);
  await untilIdle(ana.browser, ben.browser);
  const { pictures } = await ana.tab.app.profiles();
  await ana.space.core.know([{ kind: "photo" }]);

  // A device writes with such a key while it has the newest keys but is still reading the log.
  const { all } = await readEpochs(core);
  const [combined] = allJoinedKeys(core.device.suite, all, core.record.get().contentKeys);
  core.keyring.use(core.keyring.add(combined!));
  const photo = jpegHeader(1);
  await (await ben.tab.app.profiles()).setPhoto(photo.bytes);

  await expect.poll(() => pictures.get().get(core.me), eventually).toBe(photo.url);
  expect(ana.space.core.record.get().contentKeys).toContainEqual(combined);
  await world.end();
});
