/**
 * Random editor actions: typing through input rules, keyboard shortcuts, and menu and toolbar
 * commands. An action that does not apply at the caret does nothing.
 */
import type { Editor } from "@tiptap/core";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { blockKinds } from "../../../client/src/views/notes/aids/block-kinds.tsx";
import { type BlockMove, moveBlocks } from "../../../client/src/views/notes/aids/move-blocks.ts";
import { tableActions } from "../../../client/src/views/notes/aids/table-actions.tsx";

type View = Editor["view"];

const words = [
  ...["bees", "honey ", " and", "a", " ", "🐝", "é", "**bold** ", "*it* ", "`code` ", "~~gone~~ "],
  ...["# ", "- ", "1. ", "> ", "[ ] ", "``` ", "[!tip] ", "--- ", "| a | b |"],
  ...["[bees](https://example.org/b)", "https://example.org "],
];

const keys = [
  ...["Enter", "Enter", "Enter", "Backspace", "Backspace", "Backspace", "Delete", "Tab"],
  ...["Shift-Tab", "Shift-Enter", "Mod-Enter", "Mod-b", "Mod-i", "Mod-e"],
];

const pastes: readonly (readonly [type: string, data: string])[] = [
  ["text/plain", "one\n\ntwo\nthree"],
  ["text/plain", "# Beds\n\n- [x] peas\n- leeks\n\n| a | b |\n| - | - |\n| c | d |"],
  ["text/html", "<ul><li>one<ul><li>two</li></ul></li></ul><p>three <b>four</b></p>"],
  ["text/html", "<table><tr><td colspan='2'>a</td></tr><tr><td>b</td><td>c</td></tr></table>"],
  [
    "text/html",
    "<details><summary>s</summary><div data-type='detailsContent'><p>x</p></div></details>",
  ],
];

const moves: readonly BlockMove[] = ["up", "down", "duplicate", "delete"];

interface Kind {
  readonly share: number;
  /** Chooses the details, describes them through `say`, and performs the edit. */
  readonly edit: (editor: Editor, dice: Prng, say: (words: string) => void) => void;
}

const kinds: readonly Kind[] = [
  {
    share: 24,
    edit(editor, dice, say) {
      const at = somewhere(editor, dice);
      say(`caret at ${at}`);
      editor.commands.setTextSelection(at);
    },
  },
  {
    share: 8,
    edit(editor, dice, say) {
      const from = somewhere(editor, dice);
      const to = dice.chance(0.7)
        ? within(editor, from + dice.between(1, 6))
        : somewhere(editor, dice);
      const range = { from: Math.min(from, to), to: Math.max(from, to) };
      say(`selects ${range.from} to ${range.to}`);
      editor.commands.setTextSelection(range);
    },
  },
  { share: 2, edit: selectNode },
  {
    share: 1,
    edit(editor, _, say) {
      say("selects everything");
      editor.commands.selectAll();
    },
  },
  {
    share: 34,
    edit(editor, dice, say) {
      const letters = dice.pick(words);
      say(`types ${JSON.stringify(letters)}`);
      type(editor.view, letters);
    },
  },
  {
    share: 22,
    edit(editor, dice, say) {
      const key = dice.pick(keys);
      say(`presses ${key}`);
      press(editor.view, key);
    },
  },
  {
    share: 9,
    edit(editor, dice, say) {
      const { name, put } = dice.pick(blockKinds);
      say(`chooses ${name}`);
      put(editor);
    },
  },
  {
    share: 6,
    edit(editor, dice, say) {
      const move = dice.pick(moves);
      say(`moves blocks: ${move}`);
      moveBlocks(editor, move);
    },
  },
  {
    share: 5,
    edit(editor, dice, say) {
      const name = dice.chance(0.7) ? "undo" : "redo";
      say(name);
      editor.commands[name]();
    },
  },
  {
    share: 5,
    edit(editor, dice, say) {
      if (dice.chance(0.5)) selectCells(editor, dice, say);
      const { name, put } = dice.pick(tableActions.flat());
      say(`in a table: ${name}`);
      put(editor);
    },
  },
  {
    share: 3,
    edit(editor, dice, say) {
      const [format, data] = dice.pick(pastes);
      say(`pastes ${JSON.stringify(data)}`);
      paste(editor.view, format, data);
    },
  },
  {
    share: 2,
    edit(editor, _, say) {
      say("makes a link");
      editor.commands.setLink({ href: "https://example.org" });
    },
  },
  {
    share: 2,
    edit(editor, dice, say) {
      const note = dice.pick(["00000000000000aa", "00000000000000bb"]);
      say("names a note");
      editor.commands.insertContent({ type: "noteLink", attrs: { note, title: "Bees" } });
    },
  },
  {
    share: 2,
    edit(editor, dice, say) {
      const attrs = { file: "00", name: "bees.png", width: dice.pick([50, 100]) };
      const at = somewhere(editor, dice);
      say(`puts a picture at ${at}`);
      editor.commands.insertContentAt(at, { type: "file", attrs });
    },
  },
];

const shares = kinds.reduce((sum, { share }) => sum + share, 0);

/** Performs one random edit. */
export function editAtRandom(editor: Editor, dice: Prng, say: (words: string) => void): void {
  let left = dice.between(1, shares);
  for (const { share, edit } of kinds) {
    left -= share;
    if (left <= 0) return edit(editor, dice, say);
  }
}

/** The valid caret position nearest to a random position. */
function somewhere(editor: Editor, dice: Prng): number {
  return within(editor, dice.between(0, editor.state.doc.content.size));
}

function within({ state: { doc } }: Editor, at: number): number {
  const places: number[] = [];
  doc.descendants((node, pos) => {
    if (node.isTextblock) places.push(pos + 1, pos + 1 + node.content.size);
    return !node.isTextblock;
  });
  const $at = doc.resolve(Math.min(at, doc.content.size));
  if ($at.parent.isTextblock) return $at.pos;
  return places.find((place) => place >= at) ?? places.at(-1) ?? 0;
}

function selectNode(editor: Editor, dice: Prng, say: (words: string) => void): void {
  const places: number[] = [];
  editor.state.doc.descendants((node, pos) => {
    if (!node.isText && node.type.spec.selectable !== false) places.push(pos);
  });
  if (places.length === 0) return;
  const at = dice.pick(places);
  say(`selects what stands at ${at}`);
  editor.commands.setNodeSelection(at);
}

/** Selects cells of one table, which may be nested, as dragging does. */
function selectCells(editor: Editor, dice: Prng, say: (words: string) => void): void {
  const tables: number[][] = [];
  editor.state.doc.descendants((table, start) => {
    if (table.type.name !== "table") return;
    const cells: number[] = [];
    table.forEach((row, ofRow) => {
      row.forEach((_, ofCell) => void cells.push(start + 1 + ofRow + 1 + ofCell));
    });
    tables.push(cells);
  });
  if (tables.length === 0) return;
  const cells = dice.pick(tables);
  const [anchorCell, headCell] = [dice.pick(cells), dice.pick(cells)];
  say(`selects cells ${anchorCell} to ${headCell}`);
  editor.commands.setCellSelection({ anchorCell, headCell });
}

/** Types one character at a time, as the browser would. */
export function type(view: View, letters: string): void {
  for (const letter of letters) {
    const { from, to } = view.state.selection;
    const put = () => view.state.tr.insertText(letter, from, to).scrollIntoView();
    const isTaken = view.someProp("handleTextInput", (take) => take(view, from, to, letter, put));
    if (isTaken !== true) view.dispatch(put());
  }
}

export function press(view: View, combination: string): void {
  const parts = combination.split("-");
  const key = parts.pop() ?? "";
  const event = new KeyboardEvent("keydown", {
    ...{ key, bubbles: true, cancelable: true },
    shiftKey: parts.includes("Shift"),
    ctrlKey: parts.includes("Mod"),
  });
  if (view.someProp("handleKeyDown", (take) => take(view, event)) === true) return;
  // Emulate the browser's default action.
  const { $from, empty } = view.state.selection;
  const isBack = key === "Backspace";
  if ((!isBack && key !== "Delete") || !empty) return;
  const beside = isBack ? $from.nodeBefore : $from.nodeAfter;
  const letters = beside?.isText === true ? Array.from(beside.text ?? "") : [];
  const length = (isBack ? letters.at(-1) : letters[0])?.length ?? beside?.nodeSize;
  if (length === undefined || !$from.parent.isTextblock) return;
  const [from, to] = isBack ? [$from.pos - length, $from.pos] : [$from.pos, $from.pos + length];
  view.dispatch(view.state.tr.delete(from, to));
}

function paste(view: View, format: string, data: string): void {
  const clipboardData = new DataTransfer();
  clipboardData.setData(format, data);
  view.dom.dispatchEvent(
    new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }),
  );
}
