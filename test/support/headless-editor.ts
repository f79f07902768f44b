/** The app's schema, commands, key bindings and Yjs binding on a view that draws nothing, for Node. */
import { Editor } from "@tiptap/core";
import type * as Y from "yjs";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { noteKit } from "../../client/src/model/note/note-kit.ts";
import { Enter } from "../../client/src/views/notes/editor/enter.ts";
import { bindingTo } from "../../client/src/views/notes/editor/quiet-binding.ts";
import {
  makeSchemaTolerant,
  UnknownMark,
  UnknownNode,
} from "../../client/src/views/notes/editor/tolerant-schema.ts";

type View = Editor["view"];

/** Has those of `noteExtensions` that need no DOM. The others import components, which Node cannot load. */
export function headlessEditor(doc: Y.Doc): Editor {
  const editor = new Editor({
    element: null,
    content: { type: "doc", content: [{ type: "paragraph" }] },
    extensions: [
      ...noteKit.filter(({ name }) => name !== "dropCursor"),
      UnknownNode,
      UnknownMark,
      Enter,
      ...bindingTo(noteContent(doc)),
    ],
    enablePasteRules: false,
    enableInputRules: false,
    enableCoreExtensions: { delete: false },
  });
  makeSchemaTolerant(editor.schema, () => {
    throw new Error("the editor met something from a newer version");
  });
  mount(editor);
  return editor;
}

export function pressKey({ view, state }: Editor, key: string, shiftKey = false): void {
  const event = { key, shiftKey } as KeyboardEvent;
  state.plugins.some((plugin) => plugin.props.handleKeyDown?.call(plugin, view, event));
}

function mount(editor: Editor): void {
  const { view: unmounted, extensionManager } = editor;
  const pluginViews: {
    update?: (view: View, before: View["state"]) => void;
    destroy?: () => void;
  }[] = [];
  const view = {
    state: editor.state.reconfigure({ plugins: extensionManager.plugins }),
    dispatch: unmounted.dispatch.bind(unmounted),
    editable: true,
    isDestroyed: false,
    hasFocus: () => false,
    updateState(state: View["state"]) {
      const before = view.state;
      view.state = state;
      for (const each of pluginViews) each.update?.(view, before);
    },
    destroy() {
      for (const each of pluginViews) each.destroy?.();
    },
  } as View;
  Object.assign(editor, { editorView: view });
  for (const { spec } of view.state.plugins) if (spec.view) pluginViews.push(spec.view(view));
}
