/** The floor for opening a note: one IndexedDB row, stock Yjs, and an editor with no features. */
import { Editor, Extension, Mark, Node } from "@tiptap/core";
import { ySyncPlugin } from "@tiptap/y-tiptap";
import * as Y from "yjs";

export interface StockNotes {
  readonly store: (note: number, base64: string) => Promise<void>;
  /** Milliseconds until the text is available. */
  readonly read: (note: number) => Promise<number>;
  /** Milliseconds until a focused editor has laid it out. */
  readonly edit: (note: number) => Promise<number>;
}

const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.addEventListener("success", () => resolve(request.result));
    request.addEventListener("error", () => reject(new Error(request.error?.message)));
  });

const opening = indexedDB.open("bench-stock-notes");
opening.addEventListener("upgradeneeded", () => opening.result.createObjectStore("notes"));
const database = await resultOf(opening);
const rows = (mode: IDBTransactionMode): IDBObjectStore =>
  database.transaction("notes", mode).objectStore("notes");

async function load(note: number): Promise<Y.XmlFragment> {
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, (await resultOf(rows("readonly").get(note))) as Uint8Array);
  return doc.getXmlFragment("content");
}

export const stockNotes: StockNotes = {
  async store(note, base64) {
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    await resultOf(rows("readwrite").put(bytes, note));
  },
  async read(note) {
    const startMs = performance.now();
    if ((await load(note)).toJSON().length < 1_000) throw new Error("The note is incomplete");
    return performance.now() - startMs;
  },
  async edit(note) {
    const startMs = performance.now();
    const content = await load(note);
    const element = document.body.appendChild(document.createElement("div"));
    const editor = new Editor({
      element,
      extensions: [
        Node.create({ name: "doc", topNode: true, content: "paragraph+" }),
        Node.create({ name: "paragraph", content: "text*", renderHTML: () => ["p", 0] }),
        Node.create({ name: "text" }),
        Mark.create({ name: "bold", renderHTML: () => ["strong", 0] }),
        Extension.create({
          addProseMirrorPlugins: () => [ySyncPlugin(content) as Editor["state"]["plugins"][0]],
        }),
      ],
    });
    editor.view.focus();
    const { height } = element.getBoundingClientRect();
    const tookMs = performance.now() - startMs;
    editor.destroy();
    element.remove();
    if (height < 100) throw new Error("The editor does not show the note");
    return tookMs;
  },
};
