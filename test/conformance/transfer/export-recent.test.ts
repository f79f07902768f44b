/** Exports that start between the commit of a change and its arrival in the read models. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function postAndExport(space: Space, afterCommit = () => {}) {
  const draft = draftPost("Sow the beans", Date.now());
  if (draft.kind !== "ready") throw new Error(draft.kind);
  await space.core.append(space.core.documents.general, () => [draft.operation]);
  afterCommit();
  return exportOf(space);
}

async function exportOf(space: Space) {
  const written = new Map<string, unknown>();
  const { isBehind } = await exportSpace(space, {
    write: async (path, data) => void written.set(path, data),
  });
  return { isBehind, hasMessage: String(written.get("space.json")).includes("Sow the beans") };
}

it("includes a message that was just committed to a slow disk", async () => {
  const [{ browser, space }] = await together(world, "Ana");
  browser.slowMs = 200;
  expect((await postAndExport(space)).hasMessage).toBe(true);
  // The sync status is throttled, so it can count the entry as missing a little longer.
  await expect
    .poll(() => exportOf(space), eventually)
    .toEqual({ isBehind: false, hasMessage: true });
});

it("reports an incomplete export when the leader tab is never notified of a message", async () => {
  const [{ browser, space }] = await together(world, "Ana");
  const follower = await browser.tab();
  browser.muted.add(follower.number);
  const exported = await postAndExport(
    spaceOf(follower, space.tag),
    () => void (browser.full = true),
  );
  expect(exported).toEqual({ isBehind: true, hasMessage: false });
});
