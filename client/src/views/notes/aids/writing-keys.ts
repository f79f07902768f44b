/** Extra editor behaviour: key bindings, clicks below the text, and copying as plain text. */
import type { Editor } from "@tiptap/core";
import { keydownHandler } from "@tiptap/pm/keymap";
import type { ResolvedPos } from "@tiptap/pm/model";
import { type Command, TextSelection } from "@tiptap/pm/state";
import { plainText } from "./plain-text.ts";

const indent = "  ";

/** Returns a function that removes the bindings. `onUp` handles Arrow Up in the first line. */
export function addWritingKeys(editor: Editor, onUp: () => void): () => void {
  const handleKeyDown = keydownHandler({
    "Mod-Enter": tickOrFold,
    Enter: intoToggle,
    Backspace: (state, dispatch) => !editor.can().undoInputRule() && plainHeading(state, dispatch),
    Tab: indentCode(true),
    "Shift-Tab": indentCode(false),
    ArrowUp: (state, _, view) => {
      const { selection } = state;
      if (!selection.empty || view?.endOfTextblock("up") !== true) return false;
      if (!isFirstLine(selection.$from)) return false;
      onUp();
      return true;
    },
  });
  // View props take precedence over extensions. Adding a plugin instead would restart all plugins,
  // and the Yjs binding would redraw the whole note.
  editor.view.setProps({ handleKeyDown, clipboardTextSerializer: plainText });
  const page = editor.view.dom.closest<HTMLElement>(".note-scroll");
  const press = (event: MouseEvent) => {
    const { bottom } = editor.view.dom.getBoundingClientRect();
    // Ignore clicks on the scrollbar.
    const isBelow = event.clientY > bottom && event.offsetX < (page?.clientWidth ?? 0);
    const isNothing =
      event.target instanceof Element && event.target.matches(".note-scroll, .note");
    if (event.button !== 0 || !isBelow || !isNothing || !editor.isEditable) return;
    event.preventDefault();
    editor.commands.focus("end");
  };
  page?.addEventListener("mousedown", press);
  return () => {
    page?.removeEventListener("mousedown", press);
    if (editor.isDestroyed) return;
    const { handleKeyDown: _, clipboardTextSerializer: __, ...others } = editor.view.props;
    editor.view.update(others);
  };
}

const isFirstLine = ($at: ResolvedPos): boolean =>
  Array.from({ length: $at.depth }, (_, depth) => $at.index(depth)).every((index) => index === 0);

/** Ticks the task, or folds the toggle, that contains the caret. */
const tickOrFold: Command = ({ selection: { $from }, tr }, dispatch, view) => {
  for (let depth = $from.depth; depth > 0; depth--) {
    const node = $from.node(depth);
    const at = $from.before(depth);
    if (node.type.name === "taskItem") {
      dispatch?.(tr.setNodeAttribute(at, "checked", node.attrs["checked"] !== true));
      return true;
    }
    if (node.type.name !== "details") continue;
    const shown = view?.nodeDOM(at);
    if (shown instanceof Element) shown.querySelector("button")?.click();
    return true;
  }
  return false;
};

/**
 * Indents or outdents code. Tiptap's command parses the spaces as HTML, which the page's security
 * policy forbids.
 */
const indentCode =
  (isFurther: boolean): Command =>
  ({ selection, tr }, dispatch) => {
    const { $from, $to, empty } = selection;
    if ($from.parent.type.spec.code !== true || !$from.sameParent($to)) return false;
    const { textContent: code } = $from.parent;
    const lines = [0, ...Array.from(code.matchAll(/\n/gu), ({ index }) => index + 1)];
    const chosen = lines.filter(
      (line, at) =>
        line <= $to.parentOffset &&
        (lines[at + 1] ?? Number.POSITIVE_INFINITY) > $from.parentOffset,
    );
    if (isFurther && empty) tr.insertText(indent);
    else {
      for (const line of chosen.toReversed()) {
        const at = $from.start() + line;
        const spaces = /^ {0,2}/u.exec(code.slice(line))?.[0].length ?? 0;
        if (isFurther) tr.insertText(indent, at);
        else if (spaces > 0) tr.delete(at, at + spaces);
      }
    }
    dispatch?.(tr.scrollIntoView());
    return true;
  };

/** On Enter in a toggle's summary, moves into its empty first line instead of adding another. */
const intoToggle: Command = ({ selection, doc, tr }, dispatch, view) => {
  const { $from, empty } = selection;
  if (!empty || $from.parent.type.name !== "detailsSummary") return false;
  if ($from.parentOffset < $from.parent.content.size) return false;
  const at = $from.after() + 1;
  const line = doc.nodeAt(at);
  const shown = view?.nodeDOM(at);
  const isShown = shown instanceof HTMLElement && shown.offsetParent !== null;
  if (line?.isTextblock !== true || line.content.size > 0 || !isShown) return false;
  dispatch?.(tr.setSelection(TextSelection.create(tr.doc, at + 1)).scrollIntoView());
  return true;
};

/** Backspace at the start of a heading makes it a paragraph before joining it to the line above. */
const plainHeading: Command = ({ selection, schema, tr }, dispatch) => {
  const { $from, empty } = selection;
  const { paragraph } = schema.nodes;
  if (!empty || $from.parentOffset > 0 || $from.parent.type.name !== "heading") return false;
  if (paragraph === undefined) return false;
  dispatch?.(tr.setBlockType($from.pos, $from.pos, paragraph));
  return true;
};
