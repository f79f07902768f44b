/** A new device loads a large member list from its compressed copy, or else from the snapshot. */
import { deflateSync } from "node:zlib";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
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
  await expect.poll(() => core.board.compressed.get(core.replica)?.index, eventually).toBeDefined();
  await untilIdle(ana.browser);
  ana.tab.close();

  const { browser, tab } = await arrive(world, "Ben");
  let bytes = 0;
  browser.onFrame = (frame) => (bytes += frame.length);
  const space = await joined(tab, link);
  await untilSays(space, ["Welcome"]);
  await untilIdle(browser);
  expect(space.core.membership.get().spaceName).toBe(core.membership.get().spaceName);
  // It can serve the whole snapshot to older versions, and build on it.
  const shelf = new SnapshotStore(space.core.device.kv, core.tag);
  const manifest = decodeManifest(core.device.suite, core.tag, (await shelf.held())!.manifest);
  for (const id of blobsOf(manifest as Manifest)) expect(await shelf.get(id)).toBeDefined();
  return bytes;
}

it("a newcomer to a large space downloads the membership history in compressed form", async () => {
  expect(await joinLargeSpace()).toBeLessThan(15_000);
});

it.each([
  ["is not compressed data", new Uint8Array(100)],
  ["has other content", deflateSync("other")],
  ["expands beyond the original's size", deflateSync(new Uint8Array(1_000_000))],
])(
  "a newcomer downloads the uncompressed membership history if the compressed copy %s",
  async (_, copy) => {
    vi.stubGlobal(
      "CompressionStream",
      class extends TransformStream {
        constructor() {
          super({ transform() {}, flush: (controller) => controller.enqueue(copy) });
        }
      },
    );
    expect(await joinLargeSpace()).toBeGreaterThan(40_000);
  },
);
