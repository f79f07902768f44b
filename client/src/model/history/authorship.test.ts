import { afterEach, expect, it } from "vitest";
import * as Y from "yjs";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import { Authorship, type Written } from "./authorship.ts";

const [ana, ben] = [1, 2] as const;
const following: Authorship[] = [];
afterEach(() => {
  for (const each of following.splice(0)) each.close();
});

class Writer {
  readonly doc = new Y.Doc();
  readonly authorship: Authorship;

  constructor(client: number) {
    this.doc.clientID = client;
    defineNote(this.doc);
    this.authorship = new Authorship(this.doc, []);
    following.push(this.authorship);
  }

  get content(): Y.XmlFragment {
    return noteContent(this.doc);
  }

  get line(): Y.XmlText {
    return (this.content.get(0) as Y.XmlElement).get(0) as Y.XmlText;
  }

  get authors(): readonly Written[] {
    return this.authorship.of(this.content);
  }

  hear(from: Writer): void {
    Y.applyUpdate(this.doc, Y.encodeStateAsUpdate(from.doc, Y.encodeStateVector(this.doc)));
  }
}

it("text that another user deletes and restores keeps its original author", () => {
  const [hers, his] = [new Writer(ana), new Writer(ben)];
  const line = new Y.XmlElement("paragraph");
  his.content.insert(0, [line]);
  line.insert(0, [new Y.XmlText("bees sleep in the shed")]);
  hers.hear(his);

  const undo = new Y.UndoManager(hers.content);
  hers.line.delete(5, 17);
  his.hear(hers);
  undo.undo();
  his.hear(hers);
  expect(hers.line.toJSON()).toBe("bees sleep in the shed");
  expect(hers.authors).toEqual([[22, ben]]);
  expect(his.authors).toEqual([[22, ben]]);

  // A word that is repeated by coincidence belongs to the user who typed it.
  hers.line.delete(5, 5);
  his.hear(hers);
  hers.line.insert(5, "sleep");
  his.hear(hers);
  expect(his.authors).toEqual([
    [5, ben],
    [5, ana],
    [12, ben],
  ]);
});
