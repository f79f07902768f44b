/** Features of the note list: templates, sorting and activity. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { describeActivity } from "@skein/client/views/notes/tree/activity-text.ts";
import { another, eventually, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function write(space: Space, note: DocumentId, words: string): Promise<void> {
  const open = await space.notes.open(note);
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText(words)]);
  open.doc.getXmlFragment(open.fragment).push([paragraph]);
  await open.close();
}

it("every member sees who changed the note list, and can undo the change", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const garden = await ana.space.catalog.createFolder("Garden");
  const beds = await ana.space.catalog.createNote("Beds");
  await vi.waitFor(() => expect(ben.space.catalog.tree.get().get(beds)).toBeDefined(), eventually);
  await ben.space.catalog.moveNote(beds, garden, "last");
  await vi.waitFor(
    () => expect(ana.space.catalog.tree.get().parentOf(beds)).toBe(garden),
    eventually,
  );
  const told = async ({ space }: { readonly space: Space }) =>
    (await space.catalog.activity(3)).map((each) => {
      const name = space.members.get().find(({ id }) => id === each.by)?.name;
      return `${name} ${describeActivity(each, space.catalog.tree.get())}`;
    });
  const all = ["Ben moved “Beds” to “Garden”", "Ana created “Beds”", "Ana created “Garden”"];
  expect([await told(ana), await told(ben)]).toEqual([all, all]);
  // Another tab, which has written nothing, also knows the author.
  expect(await told(await another(ben))).toEqual(all);
  const [moved] = await ana.space.catalog.activity(1);
  expect(await ana.space.catalog.takeBack(moved?.hash ?? "")).toBe(true);
  expect(await ana.space.catalog.takeBack(moved?.hash ?? "")).toBe(false);
  await vi.waitFor(
    () => expect(ben.space.catalog.tree.get().parentOf(beds)).toBeUndefined(),
    eventually,
  );
});

it("a template creates ordinary notes, and the most recently edited note is tracked", async () => {
  const [{ space }] = await together(world, "Ana");
  const [meeting, other] = [
    await space.catalog.createNote("Meeting"),
    await space.catalog.createNote("Other"),
  ];
  await write(space, meeting, "Who is here?");
  await space.catalog.makeTemplate(meeting, true);
  await space.catalog.tagNote(meeting, { add: ["talks"] });
  const made = await space.notes.newFromTemplate(meeting);
  const note = made && space.catalog.tree.get().get(made);
  expect(note).toMatchObject({ title: "Meeting", template: false, tags: ["talks"] });
  const open = await space.notes.open(made ?? meeting);
  expect(open.doc.getXmlFragment(open.fragment).toJSON()).toContain("Who is here?");
  await open.close();

  const stop = space.notes.times.subscribe(() => {});
  const timeOf = (id: DocumentId) => space.notes.times.get().get(id) ?? 0;
  await vi.waitFor(() => expect(timeOf(meeting)).toBeGreaterThan(0), eventually);
  world.aheadMs = 3_600_000;
  await write(space, other, "later");
  await vi.waitFor(() => expect(timeOf(other)).toBeGreaterThan(timeOf(meeting)), eventually);
  stop();
  await space.notes.setSort("changed");
  await vi.waitFor(() => expect(space.notes.sort.get()).toBe("changed"), eventually);
});
