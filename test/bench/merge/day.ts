/** A day's edits of a recorded article by two writers who are apart. */
import { Prng } from "@skein/shared/simulated/prng.ts";
import type { OpenEditor } from "../../support/merging/open-editor.ts";
import { recorded } from "../recorded.ts";

const articleWords = 4_000;
/** The share of all edits that change a word which the other writer changes too. */
const crossingShare = 0.04;

/** A word and the space before it, by its offsets in the article. */
interface Slot {
  readonly from: number;
  readonly to: number;
}

export type DayEdit =
  | { readonly kind: "replace" | "add"; readonly slot: Slot; readonly text: string }
  | { readonly kind: "delete" | "split"; readonly slot: Slot }
  | { readonly kind: "move"; readonly slot: Slot; readonly after: Slot };

/** Paragraphs of plain prose, one in each line. */
export function article(): string {
  const lines = recorded("seph-blog1")
    .endContent.split("\n")
    .filter((line) => /^[A-Z]/u.test(line) && !/[<[`|]/u.test(line))
    .map((line) => line.replaceAll(/[*_\\]/gu, "").trim());
  let words = 0;
  return lines.filter((line) => (words += line.split(" ").length) <= articleWords).join("\n");
}

/** Each writer has a third of the paragraphs alone, and they share the rest. */
export function planDay(text: string, count: number): readonly (readonly DayEdit[])[] {
  const random = new Prng(count);
  const vocabulary = text.match(/[a-z]{3,}/gu) ?? [];
  const phrase = (words: number) =>
    Array.from({ length: words }, () => random.pick(vocabulary)).join(" ");
  const thirds: Slot[][] = [[], [], []];
  for (const [at, line] of [...text.matchAll(/.+/gu)].entries()) {
    for (const { 0: word, index } of line[0].matchAll(/ [A-Za-z']+(?=[ ,.])/gu))
      thirds[at % 3].push({ from: line.index + index, to: line.index + index + word.length });
  }
  const take = (slots: Slot[]): Slot => slots.splice(random.between(0, slots.length - 1), 1)[0];
  const crossed = Array.from({ length: (count * crossingShare) / 2 }, () => take(thirds[2]));

  const anyEdit = (slots: Slot[]): DayEdit => {
    const [slot, dice] = [take(slots), random.between(1, 100)];
    if (dice <= 45) return { kind: "replace", slot, text: phrase(1) };
    if (dice <= 75) return { kind: "add", slot, text: ` ${phrase(random.between(1, 3))}` };
    if (dice <= 83) return { kind: "add", slot, text: `. ${phrase(random.between(5, 12))}` };
    if (dice <= 96) return { kind: "delete", slot };
    return dice <= 98 ? { kind: "split", slot } : { kind: "move", slot, after: take(slots) };
  };
  return [0, 1].map((writer) => {
    const edits = Array.from({ length: count / 2 - crossed.length }, () =>
      anyEdit(thirds[random.chance(2 / 3) ? writer : 2]),
    );
    for (const slot of crossed)
      edits.splice(random.between(0, edits.length), 0, { kind: "replace", slot, text: phrase(1) });
    return edits;
  });
}

export async function typeDay(editor: OpenEditor, edits: readonly DayEdit[]): Promise<void> {
  /** How much longer the text has become at each slot. */
  const growth = new Map<Slot, number>();
  const now = ({ from, to }: Slot): Slot => {
    const shift = growth
      .entries()
      .reduce((sum, [slot, by]) => sum + (slot.from < from ? by : 0), 0);
    return { from: from + shift, to: to + shift };
  };
  for (const edit of edits) {
    const { from, to } = now(edit.slot);
    const before = editor.text.length;
    if (edit.kind === "replace") editor.select(from + 1, to);
    else editor.select(edit.kind === "move" ? from : to, to);
    if ("text" in edit) await editor.type(edit.text);
    else if (edit.kind === "delete") await editor.backspace(to - from);
    else if (edit.kind === "split") await editor.enter();
    else await editor.cut();
    growth.set(edit.slot, editor.text.length - before);
    if (edit.kind !== "move") continue;
    editor.select(now(edit.after).to);
    await editor.paste();
    growth.set(edit.after, to - from);
  }
}
