/** A snapshot's objects are compressed, and its digest does not depend on how. */
import { Duplex } from "node:stream";
import { createDeflate, deflateSync } from "node:zlib";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import { offersOf } from "@skein/shared/device/snapshot/offers.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { blobsOf, decodeManifest, type Manifest } from "@skein/shared/device/snapshot/manifest.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import { encodeMembershipOperation } from "@skein/shared/space/membership-operation.ts";
import { arrive, eventually, inviteFrom, joined, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilSays } from "../../support/hosting.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.snapshots = {
    ...snapshotPolicy,
    spreadMs: 0,
    againAfterMs: 100,
    idleAfterMs: 100,
    worthEntries: 1,
    publishEntries: 1,
  };
  world.relay();
});
afterEach(() => {
  vi.unstubAllGlobals();
  return world.end();
});

/** Returns the bytes that the newcomer downloads. The membership operations have over 40 KB. */
async function joinLargeSpace(): Promise<number> {
  const [ana] = await talking(world, "Ana");
  const { core } = ana.space;
  const rename = encodeMembershipOperation({
    kind: "name",
    spaceName: "Garden ".repeat(30).trim(),
  });
  await core.append(core.documents.membership, () => Array.from({ length: 200 }, () => rename));
  await ana.channel.post("Welcome");
  const link = await inviteFrom(ana.space);
  const isPublished = () =>
    core.board.notices.get(core.replica)?.published?.entries === entriesWithin(core.vector.get());
  await expect.poll(isPublished, eventually).toBe(true);
  await untilIdle(ana.browser);
  ana.tab.close();

  const { browser, tab } = await arrive(world, "Ben");
  let bytes = 0;
  browser.onFrame = (frame) => (bytes += frame.length);
  const space = await joined(tab, link);
  await untilSays(space, ["Welcome"]);
  await untilIdle(browser);
  expect(space.core.membership.get().spaceName).toBe(core.membership.get().spaceName);
  // It can serve the whole snapshot to peers, and build on it.
  const shelf = new SnapshotStore(space.core.device.kv, core.tag);
  const manifest = decodeManifest(core.device.suite, core.tag, (await shelf.held())!.manifest);
  for (const id of blobsOf(manifest as Manifest)) expect(await shelf.get(id)).toBeDefined();
  return bytes;
}

it("a newcomer downloads a snapshot's objects in compressed form", async () => {
  expect(await joinLargeSpace()).toBeLessThan(15_000);
});

it.each([
  ["no compressed data", new Uint8Array(100)],
  ["other content", deflateSync("other")],
  ["more than it was given", deflateSync(new Uint8Array(1_000_000))],
])("a device whose compressor yields %s publishes uncompressed objects", async (_, output) => {
  vi.stubGlobal(
    "CompressionStream",
    class extends TransformStream {
      constructor() {
        super({ transform() {}, flush: (controller) => controller.enqueue(output) });
      }
    },
  );
  expect(await joinLargeSpace()).toBeGreaterThan(40_000);
});

it(
  "members whose compressors differ confirm each other's snapshots",
  { tags: "real-time" },
  async () => {
    let level = 0;
    vi.stubGlobal(
      "CompressionStream",
      class {
        constructor() {
          return Duplex.toWeb(createDeflate({ level: 1 + (level++ % 9) }));
        }
      },
    );
    // Ben replays the entries. Starting from Ana's unconfirmed snapshot, he could confirm none of hers.
    world.snapshots = { ...world.snapshots!, worthEntries: Infinity };
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const text = "Welcome!".repeat(500);
    await ana.channel.post(text);
    await untilSays(ben.space, [text]);
    const { core } = ana.space;
    const confirmed = () =>
      offersOf(core.board.notices, (replica) => core.memberOf(replica)).filter(
        ({ entries, witnesses }) =>
          entries === entriesWithin(core.vector.get()) && witnesses.length > 0,
      );
    await expect.poll(confirmed, eventually).not.toEqual([]);
    expect(level).toBeGreaterThan(1);
    const verdicts = [...core.board.notices.values()].flatMap((notice) => notice.verdicts);
    expect(verdicts.filter(({ agrees }) => !agrees)).toEqual([]);
  },
);
