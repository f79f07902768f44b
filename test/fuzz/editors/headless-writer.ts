/** The app's schema, commands, key bindings and Yjs binding on a view that draws nothing, for Node. */
import { Editor, type JSONContent } from "@tiptap/core";
import { yUndoPluginKey, yXmlFragmentToProseMirrorRootNode } from "@tiptap/y-tiptap";
import * as Y from "yjs";
import { newDocument, remoteOrigin } from "@skein/shared/crdt/engine/yjs-document.ts";
import { defineNote, trackSchemaVersion, noteContent } from "@skein/shared/note/note-schema.ts";
import { noteExtensions } from "../../../client/src/views/notes/editor/extensions.ts";
import { makeSchemaTolerant } from "../../../client/src/views/notes/editor/tolerant-schema.ts";
import { noteKit } from "../../../client/src/model/note/note-kit.ts";

type View = Editor["view"];
export type Node = Editor["state"]["doc"];

const withoutDom = new Set([
  ...noteKit.map(({ name }) => name).filter((name) => name !== "dropCursor"),
  ...["stranger", "strangerMark", "enter", "collaboration", "quietBinding"],
]);

export class Writer {
  readonly doc = newDocument();
  readonly editor: Editor;

  constructor(client: number, saved?: Uint8Array) {
    defineNote(this.doc);
    if (saved) this.receive(saved);
    this.doc.clientID = client;
    trackSchemaVersion(this.doc);
    const extensions = noteExtensions({ fragment: noteContent(this.doc) } as never);
    this.editor = new Editor({
      element: null,
      content: { type: "doc", content: [{ type: "paragraph" }] },
      extensions: extensions.filter(({ name }) => withoutDom.has(name)),
      enablePasteRules: false,
      enableInputRules: false,
      enableCoreExtensions: { delete: false },
    });
    makeSchemaTolerant(this.editor.schema, () => {
      throw new Error("the editor met something from a newer version");
    });
    mount(this.editor);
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
    const { view, state } = this.editor;
    const event = { key, shiftKey } as KeyboardEvent;
    state.plugins.some((plugin) => plugin.props.handleKeyDown?.call(plugin, view, event));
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

function mount(editor: Editor): void {
  const { view: unmounted, extensionManager } = editor;
  const pluginViews: { update?: (view: View, before: View["state"]) => void }[] = [];
  const view = {
    state: editor.state.reconfigure({ plugins: extensionManager.plugins }),
    dispatch: unmounted.dispatch.bind(unmounted),
    editable: true,
    hasFocus: () => false,
    updateState(state: View["state"]) {
      const before = view.state;
      view.state = state;
      for (const each of pluginViews) each.update?.(view, before);
    },
  } as View;
  Object.assign(editor, { editorView: view });
  for (const { spec } of view.state.plugins) if (spec.view) pluginViews.push(spec.view(view));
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
