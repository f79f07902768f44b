/** Finds the text of other authors that restoring a version removes from a note. Pure. */
import { Element, type Run, sliced, Text, textOfRuns } from "../content/content.ts";
import { likeness, placesOf, wordsIn } from "../content/places.ts";
import { wordHunks, wordsOf } from "../content/words.ts";

export interface WrittenLine<Author> {
  readonly runs: readonly Run[];
  /** The author of each UTF-16 unit. Undefined for the member who restores. */
  readonly authors: readonly (Author | undefined)[];
}

export interface RemovedText<Author> {
  readonly by: Author;
  readonly runs: readonly Run[];
  /** The index of the restored line that it changes or follows. -1 is before the first. */
  readonly line: number;
  /** The part of that line that it replaces. Undefined if it consists of whole lines. */
  readonly range: { readonly from: number; readonly to: number } | undefined;
}

/** Lines that have fewer words in common are different lines, and neither replaces the other. */
const likenessMin = 0.3;
/** With more places than this, each author's lines are gathered at the end of the note. */
const placesMax = 30;

export function removedText<Author>(
  before: readonly WrittenLine<Author>[],
  restored: readonly (readonly Run[])[],
): readonly RemovedText<Author>[] {
  const [old, next] = [before.map(({ runs }) => plainLine(runs)), restored.map(plainLine)];
  const places = placesOf(old, next).map((place, at) => {
    const [one, other] = [old[at], next[place ?? -1]];
    const isSameLine =
      one &&
      other &&
      (one.key === other.key || likeness(wordsIn(one), wordsIn(other)) >= likenessMin);
    return isSameLine ? place : undefined;
  });
  // Text that only moved, or changed its block or formatting, is still there.
  const remaining = new Set(next.map(({ key }) => key));
  const found: (RemovedText<Author> & { readonly whole: readonly Run[] })[] = [];
  let below = restored.length;
  for (const [at, written] of [...before.entries()].reverse()) {
    const [place, whole] = [places[at], written.runs];
    below = place ?? below;
    if (remaining.has(old[at]?.key ?? "")) continue;
    const change = changeIn(written, restored[place ?? -1] ?? []);
    if (change === undefined) continue;
    if (place !== undefined) found.push({ ...change, line: place, whole });
    else found.push({ by: change.by, runs: whole, line: below - 1, range: undefined, whole });
  }
  found.reverse();
  const inPlace = joined(found);
  if (inPlace.length <= placesMax) return inPlace;
  const last = { line: restored.length - 1, range: undefined };
  return joined(found.map(({ by, whole }) => ({ by, runs: whole, ...last })));
}

const plainLine = (runs: readonly Run[]): Element =>
  new Element("paragraph", {}, [new Text([{ text: textOfRuns(runs), marks: {} }])]);

/** Spans from the first to the last word that another author wrote and `restored` lacks. */
function changeIn<Author>(
  { runs, authors }: WrittenLine<Author>,
  restored: readonly Run[],
): Omit<RemovedText<Author>, "line"> | undefined {
  const text = textOfRuns(runs);
  const [old, next] = [wordsOf(text), wordsOf(textOfRuns(restored))];
  const offset = (words: typeof old, index: number): number =>
    words.slice(0, index).reduce((sum, { key }) => sum + key.length, 0);
  const changes = wordHunks(old, next).flatMap(({ from, to, at, until }) => {
    const [start, end] = [offset(old, from), offset(old, to)];
    const by = authors
      .slice(start, end)
      .find((author, index) => author !== undefined && text[start + index]?.trim() !== "");
    return by === undefined ? [] : [{ by, start, end, at, until }];
  });
  const [first, last] = [changes[0], changes.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const range = { from: offset(next, first.at), to: offset(next, last.until) };
  return { by: first.by, runs: sliced(runs, first.start, last.end), range };
}

/** Joins one author's whole lines at one place. */
function joined<Author>(all: readonly RemovedText<Author>[]): RemovedText<Author>[] {
  const byAuthor = Map.groupBy(all, ({ by }) => by);
  return [...byAuthor].flatMap(([by, own]) =>
    [...Map.groupBy(own, (each) => (each.range ? each : each.line)).values()].map((group) => {
      const [{ line, range }] = group as [RemovedText<Author>];
      const runs = group.flatMap((each) => [{ text: "\n", marks: {} }, ...each.runs]).slice(1);
      return { by, runs, line, range };
    }),
  );
}
