/** Autocomplete in the message composer: member names after `@`, and note titles after `[[`. */
import { everybody } from "./inlines.ts";
import { isWordBefore } from "../text/word-edges.ts";
import { folded } from "../text/fold.ts";
import { translatedTitle } from "../note/note-labels.ts";

export interface Completion {
  readonly of: "members" | "notes";
  /** The start of the name, after the trigger. */
  readonly from: number;
  /** The end of the typed part. The list is valid while the caret stays there. */
  readonly to: number;
  readonly names: readonly string[];
}

const shownMax = 6;
/** Matches `@` and a partial name up to the caret. */
const begun = /[@＠]([^@＠\n]{0,60})$/u;

const begunNote = /\[\[([^\][\n]{0,60})$/u;

/** Suggests titles that contain the typed text. Prefix matches come first. */
function notesAt(
  text: string,
  caret: number,
  titles: () => readonly string[],
): Completion | undefined {
  const part = begunNote.exec(text.slice(Math.max(0, caret - 80), caret))?.[1];
  if (part === undefined) return undefined;
  const lower = folded(part);
  const placeOf = (title: string) => folded(translatedTitle(title)).indexOf(lower);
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

/** Returns undefined if no name is being typed, or the name is already complete. */
export function completionAt(
  text: string,
  caret: number,
  names: readonly string[],
  titles: () => readonly string[] = () => [],
): Completion | undefined {
  const notes = notesAt(text, caret, titles);
  if (notes !== undefined) return notes;
  const written = begun.exec(text.slice(Math.max(0, caret - 80), caret))?.[1];
  // After a space, the user is continuing the sentence.
  if (written === undefined || /\s$/u.test(written)) return undefined;
  if (isWordBefore(text, caret - written.length - 1)) return undefined;
  const lower = written.toLowerCase();
  const isWritten = (name: string) => name.toLowerCase() === lower;
  const fitting = matchingNames([...names, everybody], written)
    // Put an exact match first, because Enter accepts the first entry.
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

/** Returns the text with the chosen name inserted, and the new caret position. */
export function completed(
  text: string,
  { of, from, to }: Completion,
  name: string,
): { readonly text: string; readonly caret: number } {
  const end = of === "notes" ? "]]" : "";
  const rest = text.slice(text.startsWith(end, to) ? to + end.length : to);
  const before = `${text.slice(0, from).replace(/＠$/u, "@")}${name}${end}`;
  const isApart = /^\s/u.test(rest);
  return { text: `${before}${isApart ? "" : " "}${rest}`, caret: before.length + 1 };
}
