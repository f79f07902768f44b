/**
 * Makes the editor of one open note and takes it down again. Nothing enters it as HTML: the content
 * comes from the shared document, so that no Trusted Types sink is touched outside a paste.
 */
import { Editor } from "@tiptap/core";
import { Selection } from "@tiptap/pm/state";
import type { EditorProps, EditorView } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import type { OpenNote } from "../../../runtime/api/notes.ts";
import type { CaretsOptions } from "./carets.ts";
import { noteExtensions } from "./extensions.ts";
import type { PasteNews, PasteOptions } from "./paste.ts";
import { makePatient } from "./patient-schema.ts";
import { isBindable, staysBindable } from "./bindable.ts";

export interface NoteEditorOptions {
  readonly element: HTMLElement;
  readonly note: OpenNote;
  readonly user: CaretsOptions["user"];
  readonly editable: boolean;
  /** Something in the note comes from a newer version. */
  readonly onStranger: () => void;
  /** Somebody put something in that no editor of this version can hold. */
  readonly onUnbindable: () => void;
  readonly onPaste: (news: PasteNews) => void;
  readonly onFiles: PasteOptions["onFiles"];
  readonly onPictures?: PasteOptions["onPictures"];
  readonly onLatePaste?: PasteOptions["onLatePaste"];
  readonly pasteTarget?: PasteOptions["target"];
  /** The shortcut for links was pressed. */
  readonly onLink: () => void;
  /** This person changed something. */
  readonly onEdit: () => void;
}

export interface NoteEditor {
  readonly editor: Editor;
  destroy(): void;
}

/** Undefined if the note's content cannot be bound; then it can only be shown as plain text. */
export function noteEditor(options: NoteEditorOptions): NoteEditor | undefined {
  const { element, note, user, editable } = options;
  const fragment = note.doc.getXmlFragment(note.fragment);
  if (!isBindable(fragment)) return undefined;

  const later = (what: () => void) => queueMicrotask(() => !editor.isDestroyed && what());
  // Before the binding's own observer: what it could not bear must not reach it.
  const guard = (events: Y.YEvent<Y.AbstractType<unknown>>[]) => {
    if (staysBindable(events)) return;
    destroy();
    options.onUnbindable();
  };
  fragment.observeDeep(guard);

  const editor: Editor = new Editor({
    element,
    editable,
    injectCSS: false,
    // It works out at every key what is gone, which takes minutes where much is, and nobody asks.
    enableCoreExtensions: { delete: false },
    content: { type: "doc", content: [{ type: "paragraph" }] },
    extensions: noteExtensions({
      fragment,
      awareness: note.awareness,
      user,
      onPaste: options.onPaste,
      onFiles: options.onFiles,
      onPictures: options.onPictures,
      onLatePaste: options.onLatePaste,
      pasteTarget: options.pasteTarget,
      onLink: options.onLink,
    }),
    editorProps: {
      attributes: {
        class: "prose",
        role: "textbox",
        "aria-multiline": "true",
        "aria-label": "Content of the note",
      },
      scrollThreshold: 64,
      scrollMargin: 64,
      handleTextInput: keepFromInputRules,
    },
    onBeforeCreate: ({ editor: made }) => {
      makePatient(made.schema, () => queueMicrotask(options.onStranger));
    },
  });
  caretIntoFirstLine(editor.view);
  hideFromReact(editor.view.dom);
  const onEdit = (_update: Uint8Array, origin: unknown) => {
    if (origin === ySyncPluginKey) later(options.onEdit);
  };
  note.doc.on("update", onEdit);

  let destroyed = false;
  function destroy(): void {
    if (destroyed) return;
    destroyed = true;
    fragment.unobserveDeep(guard);
    note.doc.off("update", onEdit);
    editor.destroy();
  }
  return { editor, destroy };
}

/**
 * The binding leaves the caret one step into the note, which in a list, a quote or a table is before the first line and
 * not in it: there Delete would take the whole line.
 */
function caretIntoFirstLine(view: EditorView): void {
  const { selection, tr } = view.state;
  const inLine = Selection.findFrom(selection.$head, 1, true);
  if (inLine?.eq(selection) === false) view.dispatch(tr.setSelection(inLine));
}

/**
 * Tiptap's input rules take it that all but the last letter of what they match stands in the note already. Of words
 * that come at once (dictation, a keyboard's suggestion, a text expander) they would lose these, and delete or mark
 * those behind the caret instead. While something is composed they do nothing by themselves.
 */
const keepFromInputRules: NonNullable<EditorProps["handleTextInput"]> = (
  view,
  _from,
  _to,
  text,
  plainly,
) => {
  if (text.length === 1 || view.composing) return false;
  view.dispatch(plainly());
  return true;
};

/**
 * With every change anywhere on the screen React notes where the selection is in a text that can be written in, and
 * goes through all of it for that: 17 ms a key in a long note. Nothing that React draws ever takes this one's focus.
 */
function hideFromReact(text: HTMLElement): void {
  const get = () => (text.getAttribute("contenteditable") === "false" ? "false" : "inherit");
  Object.defineProperty(text, "contentEditable", { get });
}
