/**
 * Creates and destroys the editor of one open note. Content comes from the Yjs document and never
 * as HTML, so only pasting touches a Trusted Types sink.
 */
import { Editor } from "@tiptap/core";
import { Selection } from "@tiptap/pm/state";
import type { EditorProps, EditorView } from "@tiptap/pm/view";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import { t } from "../../../language/t.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import type { CaretsOptions } from "./carets.ts";
import { noteExtensions } from "./extensions.ts";
import type { PasteStatus, PasteOptions } from "./paste.ts";
import { makeSchemaTolerant } from "./tolerant-schema.ts";
import { isBindable, staysBindable } from "./bindable.ts";

export interface NoteEditorOptions {
  readonly element: HTMLElement;
  readonly note: OpenNote;
  readonly user: CaretsOptions["user"];
  readonly editable: boolean;
  /** Called when the note has content from a newer version of the app. */
  readonly onStranger: () => void;
  /** Called when a change adds content that this version's editor cannot bind. */
  readonly onUnbindable: () => void;
  readonly onPaste: (news: PasteStatus) => void;
  readonly onFiles: PasteOptions["onFiles"];
  readonly onPictures?: PasteOptions["onPictures"];
  readonly onLatePaste?: PasteOptions["onLatePaste"];
  readonly pasteTarget?: PasteOptions["target"];
  readonly onLink: () => void;
  readonly isRow?: () => boolean;
  /** Called after each local edit. */
  readonly onEdit: () => void;
}

export interface NoteEditor {
  readonly editor: Editor;
  destroy(): void;
}

/** Undefined if the content cannot be bound. The note can then only be shown as plain text. */
export function noteEditor(options: NoteEditorOptions): NoteEditor | undefined {
  const { element, note, user, editable } = options;
  const fragment = note.doc.getXmlFragment(note.fragment);
  if (!isBindable(fragment)) return undefined;

  const later = (what: () => void) => queueMicrotask(() => !editor.isDestroyed && what());
  // Registered before the binding's observer, so that content it would throw on never reaches it.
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
    // This unused extension computes deleted content on every keystroke, which takes minutes after
    // a large deletion.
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
      isRow: options.isRow,
    }),
    editorProps: {
      attributes: {
        class: "prose",
        role: "textbox",
        "aria-multiline": "true",
        "aria-label": t("Content of the note"),
      },
      scrollThreshold: 64,
      scrollMargin: 64,
      handleTextInput: keepFromInputRules,
    },
    onBeforeCreate: ({ editor: made }) => {
      makeSchemaTolerant(made.schema, () => queueMicrotask(options.onStranger));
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
 * The binding leaves the caret at position 1. In a list, quote or table that is before the first
 * line, where Delete would remove the whole line.
 */
function caretIntoFirstLine(view: EditorView): void {
  const { selection, tr } = view.state;
  const inLine = Selection.findFrom(selection.$head, 1, true);
  if (inLine?.eq(selection) === false) view.dispatch(tr.setSelection(inLine));
}

/**
 * Bypasses input rules for multi-character input (dictation, keyboard suggestions, text expanders).
 * Tiptap assumes that all but the last matched character are already in the document, so it would
 * lose the input and delete or format the text after the caret. Input rules already do nothing
 * during composition.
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
 * Hides that the editor is contenteditable from React. On every commit React records the selection
 * in an editable element by walking all of it, which costs 17 ms per keystroke in a long note. No
 * React render takes the editor's focus, so that is not needed.
 */
function hideFromReact(text: HTMLElement): void {
  const get = () => (text.getAttribute("contenteditable") === "false" ? "false" : "inherit");
  Object.defineProperty(text, "contentEditable", { get });
}
