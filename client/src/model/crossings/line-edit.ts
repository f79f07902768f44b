/** Turns a merged line into the fewest changes to its stored text, and writes them. */
import type { SuggestedRun } from "@skein/shared/note/suggestions.ts";
import * as Y from "yjs";
import { longestRise } from "../content/longest-rise.ts";
import { wordBoundaries } from "../content/word-boundaries.ts";
import { inCommon } from "../content/words.ts";
import { type CharId, type CopiedRange, itemOf } from "../history/cuts.ts";
import { rangesOf } from "../history/moved-text.ts";
import type { Letter } from "./families.ts";
import { textOf } from "./replay.ts";
import { Wording } from "./revision.ts";

/** Replaces `removed` visible characters from index `at`. */
export interface Splice {
  readonly at: number;
  readonly removed: number;
  readonly added: readonly Letter[];
}

/** In the order of the line. Equal text that is already in place stays, whoever wrote it. */
export function splicesOf(
  visible: readonly Letter[],
  wanted: readonly Letter[],
): readonly Splice[] {
  if (textOf(visible) === textOf(wanted)) return [];
  let [start, end] = [0, 0];
  const length = Math.min(visible.length, wanted.length);
  while (start < length && visible[start]?.unit === wanted[start]?.unit) start++;
  while (start + end < length && visible.at(-1 - end)?.unit === wanted.at(-1 - end)?.unit) end++;
  return differences(
    visible.slice(start, visible.length - end),
    wanted.slice(start, wanted.length - end),
  ).map((splice) => ({ ...splice, at: splice.at + start }));
}

function differences(visible: readonly Letter[], wanted: readonly Letter[]): readonly Splice[] {
  const stored = new Wording(visible);
  // Of several copies the wanted one stays, or devices that saw different ones could delete them all.
  const byUnit = new Map(visible.map(({ unit }, at) => [unit, at]));
  const indexes = wanted.map((letter) => byUnit.get(letter.unit) ?? stored.indexOf(letter));
  const shared = [...wanted.keys()].filter((at) => indexes[at] !== -1);
  const places = indexes.filter((index) => index !== -1);
  const splices: Splice[] = [];
  let [from, at] = [0, 0];
  const reach = (to: number, until: number): void => {
    if (from < to || at < until) {
      const { start, end } = wordsInCommon(
        textOf(visible.slice(from, to)),
        textOf(wanted.slice(at, until)),
      );
      splices.push({
        at: from + start,
        removed: to - from - start - end,
        added: wanted.slice(at + start, until - end),
      });
    }
    from = to + 1;
    at = until + 1;
  };
  for (const each of [...longestRise(places)].toReversed())
    reach(places[each] ?? 0, shared[each] ?? 0);
  reach(visible.length, wanted.length);
  return splices.filter(({ removed, added }) => removed > 0 || added.length > 0);
}

/** A word that is half one writer's and half another's would break when either undoes their half. */
function wordsInCommon(a: string, b: string): ReturnType<typeof inCommon> {
  let { start, end } = inCommon(a, b);
  const [inA, inB] = [wordBoundaries(a), wordBoundaries(b)];
  while (!inA(start) || !inB(start)) start--;
  while (!inA(a.length - end) || !inB(b.length - end)) end--;
  return { start, end };
}

export interface LineEdit {
  /** The id of the line's Yjs text. */
  readonly line: CharId;
  /** The characters that the line must still have for the splices to apply. */
  readonly expected: readonly CharId[];
  readonly splices: readonly {
    readonly at: number;
    readonly removed: number;
    readonly runs: readonly SuggestedRun[];
    /** For each inserted character, the one that it copies. */
    readonly sources: readonly (CharId | undefined)[];
  }[];
}

export function textAt(doc: Y.Doc, id: CharId): Y.XmlText | undefined {
  const content = itemOf(doc, id)?.content;
  return content instanceof Y.ContentType && content.type instanceof Y.XmlText
    ? content.type
    : undefined;
}

function visibleChars(line: Y.XmlText): readonly CharId[] {
  const chars: CharId[] = [];
  for (let item = line._start; item !== null; item = item.right) {
    if (item.deleted || !item.countable) continue;
    for (let at = 0; at < item.length; at++)
      chars.push({ client: item.id.client, clock: item.id.clock + at });
  }
  return chars;
}

/** False if the line was edited since it was read, or lacks edits that were read. */
export function canApply(doc: Y.Doc, { line, expected }: LineEdit): boolean {
  const text = textAt(doc, line);
  if (text?.length !== expected.length) return false;
  return visibleChars(text).every(
    ({ client, clock }, at) => expected[at]?.client === client && expected[at].clock === clock,
  );
}

/** Returns the copies that it made. Call it in a transaction. */
export function applyLineEdit(doc: Y.Doc, { line, splices }: LineEdit): readonly CopiedRange[] {
  const text = textAt(doc, line) as Y.XmlText;
  let shift = 0;
  const inserted = splices.map(({ at, removed, runs, sources }) => {
    const start = at + shift;
    let end = start;
    for (const { text: added, marks } of runs) {
      text.insert(end, added, { ...marks });
      end += added.length;
    }
    text.delete(end, removed);
    shift += sources.length - removed;
    return { start, end, sources };
  });
  const chars = visibleChars(text);
  return inserted.flatMap(({ start, end, sources }) => rangesOf(sources, chars.slice(start, end)));
}
