import { expect, it, onTestFinished } from "vitest";
import * as Y from "yjs";
import { talking } from "../support/app-people.ts";
import { AppWorld } from "../support/app-world.ts";

it("commits an edit made during a write before the note counts as closed", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [{ space }] = await talking(world, "Ana");
  const id = await space.createNote("Plan");
  const note = await space.openNote(id);
  for (const text of ["sow ", "beans"])
    note.doc.getXmlFragment(note.fragment).push([new Y.XmlText(text)]);
  await note.close();
  expect(note.level.get().level).not.toBe("saving");
  const reopened = await space.openNote(id);
  expect(reopened.doc.getXmlFragment(note.fragment).toJSON()).toBe("sow beans");
  await reopened.close();
});
