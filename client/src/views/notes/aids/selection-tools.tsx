/**
 * The formatting toolbar that floats beside selected text. Touch devices use the toolbar above the
 * note instead, because the browser shows its own selection menu there.
 */
import { useEffect, useState, useSyncExternalStore } from "react";
import type { Editor } from "@tiptap/core";
import { TextSelection } from "@tiptap/pm/state";
import {
  Bold,
  ChevronDown,
  Code,
  Diff,
  Italic,
  Link2,
  MessageSquarePlus,
  Palette,
  Strikethrough,
  Subscript,
  Superscript,
  Underline,
} from "lucide-react";
import { t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { mod } from "../../../ui/keys.ts";
import { Menu, Panel } from "../../../ui/menu.tsx";
import { Toolbar } from "../../../ui/toolbar.tsx";
import { useEditorState } from "../editor/use-editor-state.ts";
import { blockKinds } from "./block-kinds.tsx";
import { ColourPanel } from "./colour-panel.tsx";
import { Floating } from "./floating.tsx";

const marks = [
  { mark: "bold", label: t("Bold"), keys: mod("B"), Icon: Bold },
  { mark: "italic", label: t("Italic"), keys: mod("I"), Icon: Italic },
  { mark: "underline", label: t("Underline"), keys: mod("U"), Icon: Underline },
  { mark: "strike", label: t("Strikethrough"), keys: mod("Shift S"), Icon: Strikethrough },
  { mark: "code", label: t("Code", { context: "text style" }), keys: mod("E"), Icon: Code },
  { mark: "superscript", label: t("Superscript"), keys: mod("."), Icon: Superscript },
  { mark: "subscript", label: t("Subscript"), keys: mod(","), Icon: Subscript },
] as const;

export interface SelectionToolsProps {
  readonly editor: Editor;
  readonly onLink: () => void;
  readonly onComment: () => void;
  readonly onSuggest: () => void;
}

/** Names the selection's block type, even a pasted heading level that the menu lacks. */
function kindHere(editor: Editor): string {
  const known = blockKinds.findLast(({ isHere }) => isHere?.(editor) === true);
  const { level } = editor.getAttributes("heading") as { readonly level?: number };
  return known?.name ?? (level === undefined ? t("Text") : t("Heading {level}", { level }));
}

export function SelectionTools({ editor, onLink, onComment, onSuggest }: SelectionToolsProps) {
  const isSelecting = useSelecting(editor);
  const hasFocus = useFocus(editor);
  const [isOpen, setOpen] = useState(false);
  const shown = useEditorState(
    editor,
    ({ state }) => {
      const { selection } = state;
      // Avoid a re-render on every keystroke.
      if (selection.empty && !isOpen) return null;
      const isWords =
        selection instanceof TextSelection &&
        state.doc.textBetween(selection.from, selection.to).trim() !== "" &&
        selection.$from.parent.type.spec.code !== true;
      return {
        isWords,
        from: selection.from,
        to: selection.to,
        on: ["link", ...marks.map(({ mark }) => mark)].filter((mark) => editor.isActive(mark)),
        kind: kindHere(editor),
      };
    },
    (a, b) => JSON.stringify(a) === JSON.stringify(b),
  );
  if (shown === null || (!isOpen && (!shown.isWords || !hasFocus || isSelecting))) return null;
  const { from, to, on, kind } = shown;
  const onOpenChange = (opens: boolean) => {
    setOpen(opens);
    // This toolbar unmounts with its menu, so the focus has no button to return to.
    if (!opens) editor.commands.focus();
  };
  return (
    <Floating editor={editor} from={from} to={to} side="above">
      <div className="selection-tools">
        <Toolbar label={t("Selected text")}>
          <Menu
            label={t("Turn into")}
            onOpenChange={onOpenChange}
            groups={[
              blockKinds
                .filter(({ isHere }) => isHere !== undefined)
                .map(({ name, icon, put }) => ({
                  id: name,
                  label: name,
                  icon,
                  isCurrent: name === kind,
                  onAction: () => {
                    editor.commands.focus();
                    put(editor);
                  },
                })),
            ]}
          >
            <BareButton
              className="selection-kind"
              aria-label={t("Turn into, now {kind}", { kind })}
            >
              {kind}
              <ChevronDown aria-hidden />
            </BareButton>
          </Menu>
          {marks.map(({ mark, label, keys, Icon }) => (
            <IconButton
              key={mark}
              label={label}
              keys={keys}
              isPressed={on.includes(mark)}
              onPress={() => void editor.chain().focus().toggleMark(mark).run()}
            >
              <Icon aria-hidden />
            </IconButton>
          ))}
          <Panel
            label={t("Colours")}
            onOpenChange={onOpenChange}
            content={(close) => <ColourPanel editor={editor} onLeave={close} />}
          >
            <IconButton label={t("Colours")}>
              <Palette aria-hidden />
            </IconButton>
          </Panel>
          <IconButton
            label={t("Link")}
            keys={mod("Alt K")}
            isPressed={on.includes("link")}
            onPress={onLink}
          >
            <Link2 aria-hidden />
          </IconButton>
          <IconButton
            label={t("Comment", { context: "verb" })}
            keys={mod("Alt M")}
            onPress={onComment}
          >
            <MessageSquarePlus aria-hidden />
          </IconButton>
          <SuggestButton onSuggest={onSuggest} />
        </Toolbar>
      </div>
    </Floating>
  );
}

function SuggestButton({ onSuggest }: Pick<SelectionToolsProps, "onSuggest">) {
  return (
    <IconButton label={t("Suggest a change")} keys={mod("Alt S")} onPress={onSuggest}>
      <Diff aria-hidden />
    </IconButton>
  );
}

/** The only tools for selected text that cannot be edited. */
export function CommentTool({ editor, onComment, onSuggest }: Omit<SelectionToolsProps, "onLink">) {
  const isSelecting = useSelecting(editor);
  const range = useEditorState(
    editor,
    ({ state: { selection, doc } }) =>
      doc.textBetween(selection.from, selection.to).trim() === ""
        ? null
        : { from: selection.from, to: selection.to },
    (a, b) => a?.from === b?.from && a?.to === b?.to,
  );
  // The editor keeps its selection when the page's moves elsewhere.
  const isInText = useSyncExternalStore(
    onSelectionChange,
    () => !editor.isDestroyed && editor.view.dom.contains(getSelection()?.anchorNode ?? null),
  );
  if (range === null || !isInText || isSelecting) return null;
  return (
    <Floating editor={editor} {...range} side="above">
      <div className="selection-tools">
        <Toolbar label={t("Selected text")}>
          <IconButton label={t("Comment", { context: "verb" })} onPress={onComment}>
            <MessageSquarePlus aria-hidden />
          </IconButton>
          <SuggestButton onSuggest={onSuggest} />
        </Toolbar>
      </div>
    </Floating>
  );
}

function onSelectionChange(listener: () => void): () => void {
  document.addEventListener("selectionchange", listener);
  return () => document.removeEventListener("selectionchange", listener);
}

/** Whether a mouse selection is in progress. The toolbar must not appear under the pointer. */
function useSelecting(editor: Editor): boolean {
  const [isSelecting, set] = useState(false);
  useEffect(() => {
    const { dom } = editor.view;
    const begin = () => set(true);
    const end = () => set(false);
    dom.addEventListener("pointerdown", begin);
    document.addEventListener("pointerup", end);
    document.addEventListener("pointercancel", end);
    return () => {
      dom.removeEventListener("pointerdown", begin);
      document.removeEventListener("pointerup", end);
      document.removeEventListener("pointercancel", end);
    };
  }, [editor]);
  return isSelecting;
}

/** Whether the editor or its tools have the focus. Pressing a button takes it from the text. */
export function useFocus(editor: Editor): boolean {
  const [hasFocus, set] = useState(editor.isFocused);
  useEffect(() => {
    const around = editor.view.dom.closest<HTMLElement>(".editor");
    const begin = () => set(true);
    // The editor may have gained the focus since the render, and no further event would report it.
    if (editor.view.hasFocus()) begin();
    const end = ({ relatedTarget }: FocusEvent) =>
      set(relatedTarget instanceof Node && around?.contains(relatedTarget) === true);
    around?.addEventListener("focusin", begin);
    around?.addEventListener("focusout", end);
    return () => {
      around?.removeEventListener("focusin", begin);
      around?.removeEventListener("focusout", end);
    };
  }, [editor]);
  return hasFocus;
}
