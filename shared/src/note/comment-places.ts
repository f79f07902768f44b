/**
 * The anchors of a note's comments (docs/protocol.md section 4.4). Comment messages live in a
 * separate channel (comments-channel.ts). The ranges that they refer to are stored in the note's
 * root map `comments`, so that they move with the text.
 */
import type * as Y from "yjs";
import { repeatedSettlements } from "./settlements.ts";

/** The commented range, and the text that it held when it was anchored. */
export interface CommentPlace {
  /** Encoded Yjs relative positions. They are untrusted input. */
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
  /** Another comment keeps the same losing value (settlements.ts). */
  readonly isRepeat?: true;
}

/** The format version of an anchor. Anchors of any other version are ignored. */
const anchorFormatVersion = 1;
const quoteUnitsMax = 500;

const marksOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("comments");
const resolvedKey = (comment: string): string => `resolved ${comment}`;

/** The stored state of each comment thread, keyed by the name of its first message. */
export function commentMarks(doc: Y.Doc): ReadonlyMap<string, CommentMark> {
  const marks = new Map<string, CommentMark>();
  for (const [key, value] of marksOf(doc)) {
    const [prefix, ...rest] = key.split(" ");
    const isResolution = prefix === "resolved" && rest.length === 1;
    // The records of suggestions and settlements.
    if (!isResolution && rest.length > 0) continue;
    const comment = isResolution ? rest.join() : key;
    const before = marks.get(comment) ?? { place: undefined, isResolved: false };
    const change = isResolution ? { isResolved: value === true } : { place: placeIn(value) };
    marks.set(comment, { ...before, ...change });
  }
  for (const comment of repeatedSettlements(doc).flatMap(({ comments }) => comments))
    marks.set(comment, {
      place: undefined,
      isResolved: false,
      ...marks.get(comment),
      isRepeat: true,
    });
  return marks;
}

export function placeComment(doc: Y.Doc, comment: string, place: CommentPlace): void {
  const { from, to, quote, exact } = place;
  const storedQuote = quote.slice(0, quoteUnitsMax).toWellFormed();
  marksOf(doc).set(comment, {
    form: anchorFormatVersion,
    from,
    to,
    quote: storedQuote,
    ...(exact && { exact }),
  });
}

export function resolveComment(doc: Y.Doc, comment: string, isResolved: boolean): void {
  if (isResolved) marksOf(doc).set(resolvedKey(comment), true);
  else marksOf(doc).delete(resolvedKey(comment));
}

export function forgetComment(doc: Y.Doc, comment: string): void {
  for (const key of [comment, resolvedKey(comment)]) {
    if (marksOf(doc).has(key)) marksOf(doc).delete(key);
  }
}

/** Calls `onChange` when an anchor or resolved state changes. The result unsubscribes. */
export function watchComments(doc: Y.Doc, onChange: () => void): () => void {
  const marks = marksOf(doc);
  marks.observe(onChange);
  return () => marks.unobserve(onChange);
}

function placeIn(value: unknown): CommentPlace | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const { form, from, to, quote, exact } = value as Readonly<Record<string, unknown>>;
  const isPlace =
    form === anchorFormatVersion &&
    from instanceof Uint8Array &&
    to instanceof Uint8Array &&
    typeof quote === "string";
  return isPlace
    ? { from, to, quote: quote.slice(0, quoteUnitsMax), ...(exact === true && { exact }) }
    : undefined;
}
