/**
 * Measures loading a note from IndexedDB, as text or into the app's focused editor. The `notes`
 * benchmark drives this page.
 */
import { Awareness } from "y-protocols/awareness";
import { noteEditor } from "@skein/client/views/notes/editor/note-editor.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import { Cell } from "@skein/client/platform/observable.ts";
import { openIdbKv } from "@skein/client/storage/idb-kv.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { type DocumentId, documentId, spaceTag } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import "../../../../client/src/views/notes/editor/editor.css";
import { stockNotes } from "./stock-notes.ts";

export interface Notes {
  readonly keep: (note: number, base64: string) => Promise<void>;
  /** Milliseconds until the text is available. */
  readonly read: (note: number) => Promise<number>;
  /** Milliseconds until the note is editable. It remains the only open note. */
  readonly edit: (note: number) => Promise<number>;
  readonly close: () => void;
}

const space = spaceTag(new Uint8Array(16));
const idOf = (note: number): DocumentId => documentId(new Uint8Array(8).fill(note));

const opening = await openIdbKv({ name: "bench-notes", onEnd: () => {}, onBlocked: () => {} });
if (opening.kind !== "open") throw new Error(`database ${opening.kind}: ${opening.detail}`);
const { kv } = opening;
const models = new ReadModels(kv);
let end = (): void => {};

async function opened(note: number) {
  const { snapshot } = await models.documents.document(space, idOf(note));
  if (snapshot === undefined) throw new Error("no such note");
  return new NoteSession<{ readonly client: number; readonly clock: number }>({
    clock: { now: () => 0 },
    emit: () => {},
    nextPeer: () => ({ client: 7, clock: 0 }),
    snapshot: snapshot.bytes,
  });
}

const notes: Notes = {
  async keep(note, base64) {
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    const snapshot = { bytes, upTo: 0, vector: new Map() };
    await kv.write([stores.snapshots], "strict", async (tx) => {
      tx.put(stores.snapshots, [space, idOf(note)], snapshot);
    });
  },
  async read(note) {
    const begun = performance.now();
    const session = await opened(note);
    const { length } = noteContent(session.doc).toJSON();
    const took = performance.now() - begun;
    if (length < 1_000) throw new Error("lost");
    session.close();
    return took;
  },
  async edit(note) {
    notes.close();
    const begun = performance.now();
    const session = await opened(note);
    const element = document.body.appendChild(document.createElement("div"));
    const awareness = new Awareness(session.doc);
    const open: OpenNote = {
      ...{ id: idOf(note), doc: session.doc, fragment: "content", awareness },
      cover: () => () => {},
      hold: () => {},
      level: new Cell({ level: "none", otherDevices: 0, seenBy: [] }),
      ...{ readOnly: new Cell(false), trouble: new Cell(undefined) },
      ...{ files: undefined as never, close: () => Promise.resolve() },
    };
    const broken = () => {
      throw new Error("a note that no editor can hold");
    };
    const made = noteEditor({
      ...{ element, note: open, user: { member: "00", name: "Ana" }, editable: true },
      ...{ onStranger: broken, onUnbindable: broken, onPaste: () => {}, onFiles: () => {} },
      ...{ onLink: () => {}, onEdit: () => {} },
    });
    if (made === undefined) return broken();
    made.editor.view.focus();
    // Force layout, so that the time includes it.
    const { height } = element.getBoundingClientRect();
    const took = performance.now() - begun;
    end = () => {
      made.destroy();
      awareness.destroy();
      session.close();
      element.remove();
    };
    if (height < 100) throw new Error("lost");
    return took;
  },
  close() {
    end();
    end = () => {};
  },
};

Object.assign(globalThis, { notes, stockNotes });
