/** `app.saving` makes the browser ask before closing, so it must end with the write. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { eventually, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("the saving state ends when a message edit is refused", async () => {
  const [{ tab, space, channel }] = await talking(world, "Ana");
  const posted = await channel.post("Plums");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  await expect.poll(() => tab.app.saving.get(), eventually).toBe(false);
  vi.spyOn(space.core, "append").mockRejectedValueOnce(new Error("read-only"));
  await expect(channel.edit(posted.message, "Pears")).rejects.toThrow("read-only");
  expect(tab.app.saving.get()).toBe(false);
});

it("the saving state ends when a note is closed with edits in progress", async () => {
  const [{ tab, space }] = await talking(world, "Ana");
  const note = await space.notes.open(await space.catalog.createNote("Seeds"));
  for (let count = 0; count < 3; count++) {
    note.doc.getXmlFragment(note.fragment).push([new Y.XmlElement("paragraph")]);
  }
  expect(tab.app.saving.get()).toBe(true);
  await note.close();
  await expect.poll(() => tab.app.saving.get(), eventually).toBe(false);
});

it("the saving state lasts until a reaction or a change to the note tree is committed", async () => {
  const [{ tab, space, channel }] = await talking(world, "Ana");
  const note = await space.catalog.createNote("Seeds");
  const posted = await channel.post("Plums");
  if (posted.kind !== "posted") throw new Error(posted.kind);
  await expect.poll(() => tab.app.saving.get(), eventually).toBe(false);
  const atCommit = [];
  space.core.onWritten.on(() => atCommit.push(tab.app.saving.get()));

  await channel.react(posted.message, "👍", true);
  await space.catalog.trashNote(note, true);
  await space.catalog.createChannel("Harvest");

  expect(atCommit).toEqual([true, true, true]);
  expect(tab.app.saving.get()).toBe(false);
});
