/** A space that runs out of logs. The limit is lowered, because thousands of logs take long to sync. */
import { expect, it, onTestFinished } from "vitest";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

it("warns as a space nears its limit on device logs, tells a device over the limit, and admits that device to a copy of the space", async () => {
  const { logsMax } = limits;
  Object.assign(limits, { logsMax: 5 });
  onTestFinished(() => void Object.assign(limits, { logsMax }));
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await talking(world, "Ana", "Ben", "Cleo");
  const files = await ben.space.files();
  const object = await files.keep(new Blob(["80 × 30"]), () => {}, new AbortController().signal);
  const attached = [{ name: "plan.txt", object, preview: undefined }];
  await files.say(attached);
  await ben.channel.post("The plan", undefined, attached);
  await ana.space.catalog.createNote("Beds");
  await untilKept(ana.space, ben.space);
  expect(ana.space.sync.get().logsUsed).toBeUndefined();

  const link = await inviteFrom(ana.space);
  for (const used of [4, 5]) {
    const { tab } = await arrive(world, `Member ${used}`);
    const theirs = await joined(tab, link);
    await expect.poll(() => theirs.sync.get().equal, eventually).toBe(true);
    await expect.poll(() => ana.space.sync.get().logsUsed, eventually).toBe(used);
  }
  const late = await arrive(world, "Late");
  const refused = await joined(late.tab, link);
  await expect
    .poll(() => refused.sync.get(), eventually)
    .toMatchObject({ logsUsed: 5, network: { kind: "waiting" } });

  // Between attempts too, or the warning and its dialog would come and go.
  await late.tab.app.setOffline(true);
  await expect.poll(() => refused.sync.get().network.kind, eventually).not.toBe("waiting");
  expect(refused.sync.get().logsUsed).toBe(5);
  await late.tab.app.setOffline(false);

  const { tag, missing } = await ana.tab.app.copySpace(ana.space, "Garden 2");
  expect(missing).toBe(0);
  const copy = await joined(late.tab, await inviteFrom(spaceOf(ana.tab, tag)));
  const channel = await openGeneral(copy);
  await expect.poll(() => textsIn(channel), eventually).toEqual(["Ben: The plan"]);
  await expect.poll(() => copy.catalog.notes.get(), eventually).toMatchObject([{ title: "Beds" }]);
  const [copied, theirs] = [
    channel.messages.get()[0]?.files[0]?.object ?? object,
    await copy.files(),
  ];
  await createFileDownloader()(theirs, copied);
  expect(await (await theirs.open(copied, ""))?.text()).toBe("80 × 30");
  expect(copy.sync.get().logsUsed).toBeUndefined();
});

it("a copy of a space keeps its posting and invite restrictions, and is flagged as possibly incomplete if made offline", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana] = await talking(world, "Ana", "Ben");
  const news = await ana.space.catalog.createChannel("news");
  await (await ana.space.moderation()).setAnnouncementOnly(news, true);
  await ana.space.people.restrictInvites(true);
  await untilIdle(ana.browser);
  await expect.poll(() => ana.space.sync.get().equal, eventually).toBe(true);

  const { tag, isBehind } = await ana.tab.app.copySpace(ana.space, "Garden 2");
  await untilIdle(ana.browser);
  const copy = spaceOf(ana.tab, tag);
  expect
    .soft(copy.chat.channels.get().filter((row) => row.isAnnouncementOnly))
    .toMatchObject([{ name: "news" }]);
  expect.soft(copy.ownership.get().onlyOwnersInvite).toBe(true);
  expect(isBehind).toBe(false);

  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
  expect(await ana.tab.app.copySpace(ana.space, "Garden 3")).toMatchObject({ isBehind: true });
});
