/**
 * Messages, to be gone through one by one. They are found newest first and never ranked, and there may be a
 * million: an inverted index of them took many times the memory (docs/design/search.md). A few hundred
 * of them are one text, a line each, which is what the database keeps and what `indexOf` is fast in.
 */
import { orderKey } from "@skein/shared/chat/order-key.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { writtenTags } from "../text/written-tags.ts";
import { foundMax, isWhereSought, saysLink, type TextQuery } from "./text-query.ts";
import { matchesInside, indexedTermsOf, spellingsOf, termsOf } from "../text/words.ts";

/** A message as it is now. */
export interface SaidMessage extends Stamp {
  readonly atMs: number;
  readonly text: string;
  /** Names of the files that it has. */
  readonly files: string | undefined;
}

/** Of messages, the newest first. It is kept on the disk: another form of it needs another `wordsForm`. */
export interface MessageWords {
  readonly form: number;
  readonly authors: readonly ReplicaId[];
  /** For each message: place of its author, seq, index, Lamport time, `atMs`. */
  readonly numbers: readonly number[];
  /** For each a line with its end: its terms, tags and marks, each with a space before it. */
  readonly lines: string;
}

/** A stretch of a channel, as the scan has it. */
export interface Stretch {
  readonly channel: DocumentId;
  /** Lamport time. None of its messages is newer, and no other stretch of the channel has the same. */
  readonly to: number;
  readonly words: MessageWords;
  /** Whose its `authors` are. */
  readonly members: readonly (MemberId | undefined)[];
}

/** Raised also when `indexedTermsOf` or `writtenTags` make something else of a text. */
export const wordsForm = 5;

const messageNumbers = 5;
/** Terms are lowercase, so none matches inside these. */
const [linkMark, fileMark] = [" <LINK>", " <FILE>"];
/** With a stroke at its end, so that `garden` finds `garden/beds` and not `gardens`. */
const tagMark = (tag: string): string => ` #${tag}/`;

export const messageCount = ({ numbers }: MessageWords): number => numbers.length / messageNumbers;

/** @param messages oldest first. */
export function wordsOf(messages: readonly SaidMessage[]): MessageWords {
  const authors = [...new Set(messages.map(({ id }) => id.replica))];
  const places = new Map(authors.map((author, place) => [author, place]));
  const newestFirst = messages.toReversed();
  const numbers = newestFirst.flatMap(({ id, lamport, atMs }) => {
    return [places.get(id.replica) ?? 0, id.seq, id.index, lamport, atMs];
  });
  return { form: wordsForm, authors, numbers, lines: newestFirst.map(lineOf).join("") };
}

function lineOf({ text, files }: SaidMessage): string {
  const terms = new Set(indexedTermsOf(files === undefined ? text : `${text} ${files}`));
  let line = ["", ...terms].join(" ");
  if (text.includes("#")) for (const { tag } of writtenTags(text)) line += tagMark(tag);
  return `${line}${saysLink(text) ? linkMark : ""}${files === undefined ? "" : fileMark}\n`;
}

interface Found {
  readonly stretch: Stretch;
  readonly key: string;
  readonly lamport: number;
}

export class MessageScan {
  readonly #stretches = new Map<string, Stretch>();

  put(stretch: Stretch): void {
    this.#stretches.set(`${stretch.channel} ${stretch.to}`, stretch);
  }

  drop(channel: DocumentId, to: number): void {
    this.#stretches.delete(`${channel} ${to}`);
  }

  /**
   * Those that have words beginning with all of the query's and pass its filters, the newest first: each as its
   * channel, a space and its order key. Matches inside words follow those.
   */
  find(query: TextQuery): string[] {
    const inside = this.#find(query, true);
    // If both kinds together do not fill the list, only their batches need a second scan.
    const among =
      inside.length < foundMax.message ? new Set(inside.map(({ stretch }) => stretch)) : undefined;
    const found = [...this.#find(query, false, among), ...inside];
    return [...new Set(found.map(({ stretch, key }) => `${stretch.channel} ${key}`))].slice(
      0,
      foundMax.message,
    );
  }

  #find(
    query: TextQuery,
    isInside: boolean,
    among: Iterable<Stretch> = this.#stretches.values(),
  ): Found[] {
    const meant = [...among]
      .filter(({ channel }) => isWhereSought(channel, query))
      .sort((a, b) => (a.to < b.to ? 1 : a.to > b.to ? -1 : 0));
    const spellings = spellingsOf(query.words).map((words) =>
      soughtBy({ ...query, words }, isInside),
    );
    let found: Found[] = [];
    for (const stretch of meant) {
      if (stretch.to < (found[foundMax.message - 1]?.lamport ?? 0)) break;
      const all = spellings.flatMap((sought) => foundIn(stretch, sought, query));
      const more = [...new Map(all.map((each) => [each.key, each])).values()];
      if (more.length === 0) continue;
      found = [...found, ...more]
        .sort((a, b) => (a.key < b.key ? 1 : -1))
        .slice(0, foundMax.message);
    }
    return found;
  }
}

/** What a line has to have; first the longest, which fewest will. */
const soughtBy = (
  { words, tags = [], hasLink, hasFile }: TextQuery,
  isInside: boolean,
): readonly string[] =>
  [
    ...termsOf(words).map((term) => (isInside && matchesInside(term) ? term : ` ${term}`)),
    ...tags.map(({ tag }) => tagMark(tag)),
    ...(hasLink ? [linkMark] : []),
    ...(hasFile ? [fileMark] : []),
  ].sort((a, b) => b.length - a.length);

function foundIn(
  stretch: Stretch,
  sought: readonly string[],
  { from, beforeMs = Number.POSITIVE_INFINITY }: TextQuery,
): Found[] {
  const { words, members } = stretch;
  const found: Found[] = [];
  for (const line of linesWith(words.lines, sought)) {
    const at = line * messageNumbers;
    const [place = 0, seq = 0, index = 0, lamport = 0, atMs = 0] = words.numbers.slice(
      at,
      at + messageNumbers,
    );
    const [replica, member] = [words.authors[place], members[place]];
    const isFrom = from === undefined || (member !== undefined && from.includes(member));
    if (replica === undefined || !isFrom || atMs >= beforeMs) continue;
    const key = orderKey({ id: { replica, seq, index }, lamport });
    if (found.push({ stretch, key, lamport }) === foundMax.message) break;
  }
  return found;
}

/** Numbers of the lines that have all of it, ascending. */
function* linesWith(lines: string, [first = "", ...others]: readonly string[]): Generator<number> {
  let [number, begin] = [0, 0];
  while (begin < lines.length) {
    const at = lines.indexOf(first, begin);
    if (at < 0) return;
    let end = lines.indexOf("\n", begin);
    for (; end < at; end = lines.indexOf("\n", begin)) [number, begin] = [number + 1, end + 1];
    const line = lines.slice(begin, end);
    if (others.every((other) => line.includes(other))) yield number;
    [number, begin] = [number + 1, end + 1];
  }
}
