/** Typed formulas, prices, and links in properties. */
import { expect, it, onTestFinished } from "vitest";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { readMarkdown } from "../../../model/export/read-markdown.ts";
import { Cell, derived } from "../../../platform/observable.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import type { Space } from "../../../engine/space.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { noteNamed, storeLinkTargets } from "./named-links.ts";
import { editProperties } from "./source-commands.ts";
import { partsIn } from "./source-parts.ts";
import { markTypedSource } from "./source-rules.ts";

const nothing = () => {};

function open() {
  const doc = new Y.Doc();
  defineNote(doc);
  const awareness = new Awareness(doc);
  const made = noteEditor({
    element: document.body.appendChild(document.createElement("div")),
    note: { doc, awareness, fragment: "content" } as unknown as OpenNote,
    user: { member: "00", name: "Mira" },
    editable: true,
    ...{ onStranger: nothing, onUnbindable: nothing, onLink: nothing, onEdit: nothing },
    ...{ onPaste: nothing, onFiles: nothing, onPictures: async (html: string) => html },
  })!;
  onTestFinished(() => {
    made.destroy();
    awareness.destroy();
    document.body.replaceChildren();
  });
  const { editor } = made;
  const type = (text: string) => {
    for (const character of text) editor.view.dispatch(editor.state.tr.insertText(character));
  };
  return { doc, editor, type };
}

it.each([
  ["Seeds cost $12 here and CA$17 there", []],
  ["Compost $9 (about A$14)", []],
  ["Hose $25~$35", []],
  ["Rake $18+$4 postage", []],
  ["$1→$2→$3, or $5約$6", []],
  ["Twine $2+$.50", []],
  ["Pots $12 or R$ 60", []],
  ["$SEED is at US$250", []],
  ["$x^2$ and $3n+1$", ["x^2", "3n+1"]],
  ["$5+$6 for $2N$ 3 times.", ["2N"]],
])(
  "the text %s contains exactly the math formulas %j, whether typed or imported",
  (text, formulas) => {
    const { editor, type } = open();
    markTypedSource(editor);
    type(text);
    for (const doc of [editor.state.doc, readMarkdown(text)]) {
      expect(doc.textContent).toBe(text);
      expect(partsIn(doc).map(({ kind, body }) => [kind, body])).toEqual(
        formulas.map((body) => ["math", body]),
      );
    }
  },
);

it("prices such as $25~$35 are not treated as math, even if an outdated app marked them as a formula", () => {
  const { editor } = open();
  editor.commands.setContent("<p>Hose <span data-source>$25~$</span>35</p>");
  expect(partsIn(editor.state.doc).map(({ kind }) => kind)).toEqual(["prices"]);
});

it("a link in a note's properties keeps its target when the target is renamed and another note takes its title", async () => {
  const note = (id: string, title: string) =>
    ({ id, title, kind: "page", trashed: false }) as CatalogNote;
  const notes = new Cell([note("aa", "Mill nursery")]);
  const space = {
    catalog: { notes, tree: derived([notes], (all) => new NoteTree(all)) },
    audiences: { get: (): unknown => [{ space }] },
  } as unknown as Space;
  const { doc, editor, type } = open();
  storeLinkTargets(editor, space);
  editProperties(editor);
  type('supplier: "[[Mill nursery]]"');
  notes.set([note("bb", "Mill nursery"), note("aa", "Valley plants")]);
  type("\nsince: 2024");
  expect((noteContent(doc).get(0) as Y.XmlElement).getAttribute("targets")).toBe("aa Mill nursery");
  const link = partsIn(editor.state.doc).find(({ kind }) => kind === "name");
  expect(await noteNamed(space, "Mill nursery", link?.note)).toBe("aa");
});
