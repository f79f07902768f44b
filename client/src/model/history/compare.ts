/** Diffs two versions of content into one tree that shows both. Pure. */
import { type Content, Element, isLine, type Piece, type Run, Text } from "../content/content.ts";
import { hunksOf } from "../content/hunks.ts";
import { placesOf } from "../content/places.ts";
import { markedWordsOf } from "../content/words.ts";

/** `turned`: an element changed its type or attributes, such as a task that was ticked. */
export type Change = "same" | "added" | "gone" | "turned";

export type Shown<Author = never> =
  | {
      readonly kind: "element";
      readonly element: Element;
      readonly change: Change;
      readonly children: readonly Shown<Author>[];
    }
  | {
      readonly kind: "text";
      readonly run: Run;
      readonly change: Exclude<Change, "turned">;
      readonly author?: Author;
    };

export function compare(before: Content, now: Content): readonly Shown[] {
  if (isLine(before) || isLine(now)) return compareLine(before, now);
  const shown: Shown[] = [];
  let consumed = 0;
  const addTo = (end: number): void => {
    shown.push(...now.slice(consumed, end).flatMap((piece) => asOne(piece, "added")));
    consumed = end;
  };
  const places = placesOf(before, now);
  for (const [at, piece] of before.entries()) {
    const place = places[at];
    const other = place === undefined ? undefined : now[place];
    if (place === undefined || other === undefined) {
      shown.push(...asOne(piece, "gone"));
      continue;
    }
    addTo(place);
    consumed = place + 1;
    shown.push(...pair(piece, other));
  }
  addTo(now.length);
  return shown;
}

/** Whether the node or any descendant changed. */
export const isChanged = (shown: Shown<unknown>): boolean =>
  shown.change !== "same" || (shown.kind === "element" && shown.children.some(isChanged));

/** Annotates content with authors. `written` gives their character counts in reading order. */
export function withAuthors<Author>(
  content: Content,
  written: readonly (readonly [count: number, author: Author])[],
): readonly Shown<Author>[] {
  const left = written.map(([count, author]) => ({ count, author }));
  const show = (pieces: Content): readonly Shown<Author>[] =>
    pieces.flatMap((piece): readonly Shown<Author>[] => {
      if (piece instanceof Text) return piece.runs.flatMap(split);
      const children = show(piece.children);
      return [{ kind: "element", element: piece, change: "same", children }];
    });
  const split = ({ text, marks }: Run): readonly Shown<Author>[] => {
    const parts: Shown<Author>[] = [];
    for (let at = 0; at < text.length;) {
      const [next] = left;
      const count = Math.min(next?.count ?? text.length, text.length - at);
      const run = { text: text.slice(at, at + count), marks };
      parts.push({ kind: "text", run, change: "same", ...(next && { author: next.author }) });
      at += count;
      if (next === undefined) continue;
      next.count -= count;
      if (next.count === 0) left.shift();
    }
    return parts;
  };
  return show(content);
}

function pair(before: Piece, now: Piece): readonly Shown[] {
  if (before.key === now.key) return asOne(now, "same");
  if (!(before instanceof Element && now instanceof Element)) {
    return [...asOne(before, "gone"), ...asOne(now, "added")];
  }
  const isTurned =
    new Element(before.name, before.attributes, []).key !==
    new Element(now.name, now.attributes, []).key;
  const children = compare(before.children, now.children);
  return [{ kind: "element", element: now, change: isTurned ? "turned" : "same", children }];
}

function asOne(piece: Piece, change: "same" | "added" | "gone"): readonly Shown[] {
  if (piece instanceof Text) return piece.runs.map((run) => ({ kind: "text", run, change }));
  const children = piece.children.flatMap((child) => asOne(child, change));
  return [{ kind: "element", element: piece, change, children }];
}

interface Word {
  readonly key: string;
  readonly isBlank: boolean;
  readonly pieces: readonly Piece[];
}

function compareLine(before: Content, now: Content): readonly Shown[] {
  const [old, next] = [wordsIn(before), wordsIn(now)];
  const shown: Shown[] = [];
  const add = (words: readonly Word[], change: "same" | "added" | "gone"): void => {
    for (const piece of words.flatMap(({ pieces }) => pieces)) {
      for (const each of asOne(piece, change)) joinTo(shown, each);
    }
  };
  let consumed = 0;
  for (const { from, to, at, until } of hunksOf(old, next)) {
    add(next.slice(consumed, at), "same");
    add(old.slice(from, to), "gone");
    add(next.slice(at, until), "added");
    consumed = until;
  }
  add(next.slice(consumed), "same");
  return shown;
}

const wordsIn = (line: Content): readonly Word[] =>
  line.flatMap((piece): readonly Word[] =>
    piece instanceof Text
      ? markedWordsOf(piece.runs).map(({ key, isBlank, runs }) => ({
          key,
          isBlank,
          pieces: [new Text(runs)],
        }))
      : [{ key: piece.key, isBlank: false, pieces: [piece] }],
  );

/** Appends a node, merging adjacent text with the same change and marks. */
function joinTo(shown: Shown[], next: Shown): void {
  const last = shown.at(-1);
  const isSame =
    last?.kind === "text" &&
    next.kind === "text" &&
    last.change === next.change &&
    new Text([{ ...last.run, text: "" }]).key === new Text([{ ...next.run, text: "" }]).key;
  if (!isSame) shown.push(next);
  else {
    const run = { text: last.run.text + next.run.text, marks: last.run.marks };
    shown[shown.length - 1] = { ...last, run };
  }
}
