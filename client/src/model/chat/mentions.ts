/** Completes the names of members behind an `@`, and the titles of notes behind `[[`. */
import { everybody } from "./inlines.ts";
import { isWordBefore } from "../text/word-edges.ts";
import { folded } from "../text/fold.ts";

export interface Completion {
  readonly of: "members" | "notes";
  /** Where in the text the name begins, behind the mark. */
  readonly from: number;
  /** Where what is written of it ends. The caret stood there, and the list is for as long as it does. */
  readonly to: number;
  readonly names: readonly string[];
}

/** As many as are looked at before somebody types on. */
const shownMax = 6;
/** `@` and what may be a name behind it, up to the caret. */
const begun = /@([^@\n]{0,60})$/u;

const begunNote = /\[\[([^\][\n]{0,60})$/u;

/** Titles that have what is written of one anywhere; those that begin with it come first. */
function notesAt(
  text: string,
  caret: number,
  titles: () => readonly string[],
): Completion | undefined {
  const part = begunNote.exec(text.slice(Math.max(0, caret - 80), caret))?.[1];
  if (part === undefined) return undefined;
  const lower = folded(part);
  const placeOf = (title: string) => folded(title).indexOf(lower);
  const names = titles()
    .filter((title) => placeOf(title) >= 0)
    .sort((a, b) => Math.min(placeOf(a), 1) - Math.min(placeOf(b), 1))
    .slice(0, shownMax);
  return names.length === 0
    ? undefined
    : { of: "notes", from: caret - part.length, to: caret, names };
}

/** Names with a word that begins with `typed`. Those that begin with its exact letters come first. */
export function matchingNames(names: readonly string[], typed: string): string[] {
  const words = (text: string): string => ` ${folded(text).replaceAll("-", " ")}`;
  const exact = names.filter((name) => name.toLowerCase().startsWith(typed.toLowerCase()));
  return [...new Set([...exact, ...names.filter((name) => words(name).includes(words(typed)))])];
}

/** Undefined where no name is being written, or where it stands there already. */
export function completionAt(
  text: string,
  caret: number,
  names: readonly string[],
  titles: () => readonly string[] = () => [],
): Completion | undefined {
  const notes = notesAt(text, caret, titles);
  if (notes !== undefined) return notes;
  const written = begun.exec(text.slice(Math.max(0, caret - 80), caret))?.[1];
  // Behind a space somebody goes on with the sentence.
  if (written === undefined || /\s$/u.test(written)) return undefined;
  if (isWordBefore(text, caret - written.length - 1)) return undefined;
  const lower = written.toLowerCase();
  const isWritten = (name: string) => name.toLowerCase() === lower;
  const fitting = matchingNames([...names, everybody], written)
    // Enter takes the first.
    .sort((a, b) => Number(isWritten(b)) - Number(isWritten(a)));
  const isDone = fitting.length === 1 && fitting.every(isWritten);
  if (fitting.length === 0 || isDone) return undefined;
  return {
    of: "members",
    from: caret - written.length,
    to: caret,
    names: fitting.slice(0, shownMax),
  };
}

/** The text with a chosen name in it, and where the caret stands then. */
export function completed(
  text: string,
  { of, from, to }: Completion,
  name: string,
): { readonly text: string; readonly caret: number } {
  const end = of === "notes" ? "]]" : "";
  const rest = text.slice(text.startsWith(end, to) ? to + end.length : to);
  const before = `${text.slice(0, from)}${name}${end}`;
  const isApart = /^\s/u.test(rest);
  return { text: `${before}${isApart ? "" : " "}${rest}`, caret: before.length + 1 };
}
