/** Old copies of a device that return after the relay has pruned what a newer copy wrote. */
import { cpSync } from "node:fs";
import { expect, it } from "vitest";
import { openSkein } from "@skein/client/sdk/index.ts";
import { tempFolder } from "../support/admin.ts";
import { another, inviteFrom, type Talker, talking } from "../support/app-people.ts";
import { allTexts, chatUntilPruneOrder } from "../support/archive-suite.ts";
import {
  ArchiveWorld,
  eagerSnapshots,
  onlyConfirming,
  patiently,
} from "../support/archive-world.ts";

async function start(): Promise<{ world: ArchiveWorld; ana: Talker; ben: Talker }> {
  const world = await ArchiveWorld.start({ SKEIN_DATA: tempFolder() });
  world.snapshots = eagerSnapshots;
  const [ana] = await talking(world, "Ana");
  world.snapshots = onlyConfirming;
  return { world, ana, ben: await world.join("Ben", ana.space) };
}

async function prune(world: ArchiveWorld, ana: Talker, ben: Talker): Promise<string[]> {
  await world.settle(ana.space, ben.space);
  const texts = await chatUntilPruneOrder(world, ana, "Ana");
  await world.settle(ana.space, ben.space);
  await world.idle(45);
  return texts;
}

it("uploads what a copy of a cached folder writes after installing a snapshot", async () => {
  const { world, ana, ben } = await start();
  const cached = tempFolder();
  const first = await openSkein({ data: cached, name: "CI", relayOnly: true });
  const joined = await first.join(await inviteFrom(ana.space));
  await joined.waitFor(await joined.send("general", "first"), "sent");
  await first.close();
  const sendFromCopy = async (text: string): Promise<void> => {
    const data = tempFolder();
    cpSync(cached, data, { recursive: true });
    const skein = await openSkein({ data });
    try {
      for (const space of skein.spaces()) {
        const message = await space.send("general", text);
        await space.waitFor(message, "sent", { signal: AbortSignal.timeout(15_000) });
      }
    } finally {
      await skein.close();
    }
  };
  await sendFromCopy("second");
  const texts = await prune(world, ana, ben);
  // The SDK uses the real clock.
  await world.idle(-45);

  await sendFromCopy("third");

  const { space } = await another(ana);
  await expect
    .poll(() => allTexts(space), patiently)
    .toEqual(["first", "second", ...texts, "third"]);
}, 120_000);
