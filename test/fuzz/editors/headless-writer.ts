/** A person's editor and Yjs document in Node, without a runtime. */
import type { Editor, JSONContent } from "@tiptap/core";
import { yUndoPluginKey, yXmlFragmentToProseMirrorRootNode } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { newDocument, remoteOrigin } from "@skein/shared/crdt/engine/yjs-document.ts";
import { defineNote, trackSchemaVersion, noteContent } from "@skein/shared/note/note-schema.ts";
import { headlessEditor, pressKey } from "../../support/headless-editor.ts";

export type Node = Editor["state"]["doc"];

export class Writer {
  readonly doc = newDocument();
  readonly editor: Editor;

  constructor(client: number, saved?: Uint8Array) {
    defineNote(this.doc);
    if (saved) this.receive(saved);
    this.doc.clientID = client;
    trackSchemaVersion(this.doc);
    this.editor = headlessEditor(this.doc);
  }

  get shown(): Node {
    return this.editor.state.doc;
  }

  /** The document that a newly opened editor would show. */
  get stored(): Node {
    return yXmlFragmentToProseMirrorRootNode(noteContent(this.doc), this.editor.schema);
  }

  get undoManager(): Y.UndoManager {
    const state = yUndoPluginKey.getState(this.editor.state) as { undoManager: Y.UndoManager };
    return state.undoManager;
  }

  save(since?: Uint8Array): Uint8Array {
    return Y.encodeStateAsUpdate(this.doc, since);
  }

  receive(update: Uint8Array): void {
    Y.applyUpdate(this.doc, update, remoteOrigin);
  }

  pull(from: Writer): void {
    this.receive(from.save(Y.encodeStateVector(this.doc)));
  }

  start(...content: JSONContent[]): this {
    this.editor.commands.setContent({ type: "doc", content });
    this.undoManager.clear();
    return this;
  }

  /** Puts the caret at the end of the first line that has this word. */
  after(word: string): this {
    let end: number | undefined;
    this.shown.descendants((node, at) => {
      if (node.isTextblock && node.textContent.split(" ").includes(word)) {
        end ??= at + node.nodeSize - 1;
      }
    });
    if (end === undefined) throw new Error(`no line has "${word}"`);
    this.editor.commands.setTextSelection(end);
    return this;
  }

  type(text: string): this {
    this.editor.view.dispatch(this.editor.state.tr.insertText(text));
    return this;
  }

  press(key: string, shiftKey = false): this {
    pressKey(this.editor, key, shiftKey);
    return this;
  }

  /** Toggles the task with the caret, as its checkbox does. */
  tick(): this {
    const { tr, selection } = this.editor.state;
    const { attrs } = selection.$from.node(-1);
    const checked = attrs["checked"] !== true;
    this.editor.view.dispatch(
      tr.setNodeMarkup(selection.$from.before(-1), null, { ...attrs, checked }),
    );
    return this;
  }
}

export const line = (text: string): JSONContent => ({
  type: "paragraph",
  content: text === "" ? [] : [{ type: "text", text }],
});

export const table = (...rows: readonly (readonly string[])[]): JSONContent => ({
  type: "table",
  content: rows.map((cells, row) => ({
    type: "tableRow",
    content: cells.map((text) => ({
      type: row === 0 ? "tableHeader" : "tableCell",
      content: [line(text)],
    })),
  })),
});

export const tasks = (...texts: readonly string[]): JSONContent => ({
  type: "taskList",
  content: texts.map((text) => ({ type: "taskItem", content: [line(text)] })),
});
