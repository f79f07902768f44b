// @module-tag slow
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { stores } from "@skein/shared/device/stores.ts";
import { compactTails } from "@skein/client/engine/core/tail-compaction.ts";
import { withSnapshots } from "@skein/client/runtime/notes/compaction.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { spaceOf } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const eventually = { timeout: 20_000, interval: 10 };
/** Slightly more updates than the compaction threshold. */
const many = 510;

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
});
afterEach(() => world.end());

async function compact(space: Space) {
  const epoch = await space.core.device.kv.read([stores.leadership], (tx) =>
    tx.get(stores.leadership, "epoch"),
  );
  const leading = { epoch: epoch as number, onFenced: () => {} };
  return compactTails(withSnapshots(space, leading), () => false);
}

it("hundreds of stored edits to a note and to the note list are merged into snapshots without changing the content", async () => {
  const browser = world.browser("Ana");
  const tab = await browser.tab();
  await tab.app.introduce("Ana");
  const tag = await tab.app.createSpace("Garden");
  const space = spaceOf(tab, tag);
  const { models } = space.core.device;

  const id = await space.catalog.createNote("Long");
  const note = await space.notes.open(id);
  const text = new Y.XmlText();
  note.doc.getXmlFragment(note.fragment).push([text]);
  for (let at = 0; at < many; at++) {
    text.insert(0, `${at} `);
    tab.hide();
    await vi.waitFor(() => expect(note.level.get().level).not.toBe("saving"), {
      timeout: 5_000,
      interval: 1,
    });
  }
  await Promise.all(
    Array.from({ length: many }, (_, at) => space.catalog.createNote(`note ${at}`)),
  );
  const { catalog } = space.core.documents;
  // The leader tab does this automatically when nobody has typed for a while.
  world.aheadMs += 10_000;
  await vi.waitFor(async () => {
    await compact(space);
    for (const document of [id, catalog]) {
      const { snapshot, updates, upTo } = await models.document(tag, document);
      expect(upTo).toBeGreaterThanOrEqual(many);
      expect(snapshot?.upTo).toBeGreaterThan(0);
      expect(updates.length).toBeLessThan(many);
    }
  }, eventually);

  // Editing continues in the tab that has both open, and in a new tab.
  text.insert(0, "after ");
  await space.notes.rename(id, "Longer");
  const second = spaceOf(await browser.tab(), tag);
  const again = await second.notes.open(id);
  await vi.waitFor(
    () =>
      expect(again.doc.getXmlFragment("content").toJSON()).toBe(
        note.doc.getXmlFragment("content").toJSON(),
      ),
    eventually,
  );
  expect(text.toJSON().startsWith("after 509 508 ")).toBe(true);
  await vi.waitFor(() => expect(second.catalog.notes.get()[0]?.title).toBe("Longer"), eventually);
  expect(second.catalog.notes.get()).toHaveLength(many + 1);
}, 180_000);
