/**
 * Where comments on a note stand (docs/protocol.md section 4.4). What they say is a channel of its own
 * (comments-channel.ts); the words they are about are named in the note's document, in the root map `comments`, so
 * that a place moves with its text.
 */
import type * as Y from "yjs";

/** From one letter to another, and what stood there. */
export interface CommentPlace {
  /** Yjs relative positions, encoded: input of others, to be decoded with care. */
  readonly from: Uint8Array;
  readonly to: Uint8Array;
  readonly quote: string;
  /** The quote must not be looked up: it also occurs elsewhere, or its text was deleted. */
  readonly exact?: true;
}

export interface CommentMark {
  /** Undefined for a comment on the note as a whole. */
  readonly place: CommentPlace | undefined;
  readonly isResolved: boolean;
}

/** The form of a place; another one is a later version's, and counts as none. */
const placeForm = 1;
const quoteUnitsMax = 500;

const marksOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("comments");
const resolvedKey = (comment: string): string => `resolved ${comment}`;

/** Of all comments that have one, by the name of the message that began the thread. */
export function commentMarks(doc: Y.Doc): ReadonlyMap<string, CommentMark> {
  const marks = new Map<string, CommentMark>();
  for (const [key, value] of marksOf(doc)) {
    const [word, ...rest] = key.split(" ");
    const isResolution = word === "resolved" && rest.length === 1;
    const comment = isResolution ? rest.join() : key;
    const before = marks.get(comment) ?? { place: undefined, isResolved: false };
    const change = isResolution ? { isResolved: value === true } : { place: placeIn(value) };
    marks.set(comment, { ...before, ...change });
  }
  return marks;
}

export function placeComment(doc: Y.Doc, comment: string, place: CommentPlace): void {
  const { from, to, quote, exact } = place;
  const words = quote.slice(0, quoteUnitsMax).toWellFormed();
  marksOf(doc).set(comment, { form: placeForm, from, to, quote: words, ...(exact && { exact }) });
}

export function resolveComment(doc: Y.Doc, comment: string, isResolved: boolean): void {
  if (isResolved) marksOf(doc).set(resolvedKey(comment), true);
  else marksOf(doc).delete(resolvedKey(comment));
}

/** Nobody reads it any more. */
export function forgetComment(doc: Y.Doc, comment: string): void {
  for (const key of [comment, resolvedKey(comment)]) {
    if (marksOf(doc).has(key)) marksOf(doc).delete(key);
  }
}

/** Told of every change to them. Returns its own end. */
export function watchComments(doc: Y.Doc, onChange: () => void): () => void {
  const marks = marksOf(doc);
  marks.observe(onChange);
  return () => marks.unobserve(onChange);
}

function placeIn(value: unknown): CommentPlace | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const { form, from, to, quote, exact } = value as Readonly<Record<string, unknown>>;
  const isPlace =
    form === placeForm &&
    from instanceof Uint8Array &&
    to instanceof Uint8Array &&
    typeof quote === "string";
  return isPlace
    ? { from, to, quote: quote.slice(0, quoteUnitsMax), ...(exact === true && { exact }) }
    : undefined;
}
