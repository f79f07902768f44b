/**
 * Searches messages by linear scan. Results are newest first and never ranked, and there may be a
 * million messages, for which an inverted index needs many times the memory
 * (docs/design/search.md). Each batch of a few hundred messages is one string with a line per
 * message. The database stores that string, and `indexOf` scans it quickly.
 */
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { importedText } from "../chat/imported.ts";
import { writtenTags } from "../text/written-tags.ts";
import {
  beginsName,
  foundMax,
  isInSearchScope,
  containsLink,
  type TextQuery,
} from "./text-query.ts";
import { matchesInside, type SoughtTerm } from "../text/sought-term.ts";
import { indexedTermsOf, soughtTermsOf } from "../text/words.ts";

/** The current state of a message. */
export interface IndexedMessage extends Stamp {
  readonly atMs: number;
  readonly text: string;
  /** The names of its attachments. */
  readonly files: string | undefined;
}

/** A batch's search data, newest first. It is stored, so a change needs a new format version. */
export interface MessageTerms {
  readonly form: number;
  /** A replica is listed once for its own messages, and once for each author that it imported. */
  readonly authors: readonly ReplicaId[];
  /** For each of `authors`: the imported author's name, or "". */
  readonly importedNames: readonly string[];
  /** For each message: the index into `authors`, seq, index, Lamport time, `atMs`. */
  readonly numbers: readonly number[];
  /** One line per message, ending in a newline: its terms, tags and markers, each after a space. */
  readonly lines: string;
}

/** A batch of consecutive messages in a channel. */
export interface MessageBatch {
  readonly channel: DocumentId;
  /** A Lamport time, unique among the channel's batches. No message in the batch is newer. */
  readonly to: number;
  readonly words: MessageTerms;
  /** The member that each replica in `authors` belongs to. */
  readonly members: readonly (MemberId | undefined)[];
}

/** The format version. Also raise it when `indexedTermsOf` or `writtenTags` change their output. */
export const termsFormatVersion = 5;

const messageNumbers = 5;
/** Terms are lowercase, so none matches inside these. */
const [linkMark, fileMark] = [" <LINK>", " <FILE>"];
/** Ends with a slash, so that `garden` matches `garden/beds` but not `gardens`. */
const tagMark = (tag: string): string => ` #${tag}/`;

export const messageCount = ({ numbers }: MessageTerms): number => numbers.length / messageNumbers;

/** @param messages oldest first. */
export function wordsOf(messages: readonly IndexedMessage[]): MessageTerms {
  const authors: ReplicaId[] = [];
  const importedNames: string[] = [];
  const places = new Map<string, number>();
  const numbers: number[] = [];
  const lines: string[] = [];
  for (const { id, lamport, atMs, text, files } of messages.toReversed()) {
    const { author = "", body = text } = importedText(text) ?? {};
    const place = places.get(id.replica + author) ?? places.size;
    places.set(id.replica + author, place);
    authors[place] = id.replica;
    importedNames[place] = author;
    numbers.push(place, id.seq, id.index, lamport, atMs);
    lines.push(lineOf(body, files));
  }
  return { form: termsFormatVersion, authors, importedNames, numbers, lines: lines.join("") };
}

function lineOf(text: string, files: string | undefined): string {
  const terms = new Set(indexedTermsOf(files === undefined ? text : `${text} ${files}`));
  let line = ["", ...terms].join(" ");
  if (text.includes("#")) for (const { tag } of writtenTags(text)) line += tagMark(tag);
  return `${line}${containsLink(text) ? linkMark : ""}${files === undefined ? "" : fileMark}\n`;
}

interface Found {
  readonly stretch: MessageBatch;
  readonly key: string;
  readonly lamport: number;
}

/** Text that a line must contain, or a global pattern for it. */
type Needle = string | RegExp;

/** Where a query's word may be. "guessed" is like "inside", and also matches possible umlauts. */
type Reach = "start" | "inside" | "guessed";

/** The caller reads every guess, until it has enough results. */
const guessesMax = 300;

export class MessageScan {
  readonly #batches = new Map<string, MessageBatch>();

  put(batch: MessageBatch): void {
    this.#batches.set(`${batch.channel} ${batch.to}`, batch);
  }

  drop(channel: DocumentId, to: number): void {
    this.#batches.delete(`${channel} ${to}`);
  }

  /**
   * Returns the messages that pass the filters and have a word starting with each query term,
   * newest first. Matches inside words follow those. Each result is the channel, a space and the
   * order key.
   */
  find(query: TextQuery): string[] {
    const inside = this.#find(query, "inside");
    // If both kinds together do not fill the list, only their batches need a second scan.
    const among =
      inside.length < foundMax.message
        ? new Set(inside.map(({ stretch: batch }) => batch))
        : undefined;
    const found = [...this.#find(query, "start", among), ...inside];
    return [...new Set(found.map(({ stretch: batch, key }) => `${batch.channel} ${key}`))].slice(
      0,
      foundMax.message,
    );
  }

  /**
   * Like `find`, for the messages that match if their words have umlauts where the query writes them
   * out. The stored terms do not say, so the caller must check each text with `matchesQuery`.
   */
  guess(query: TextQuery): string[] {
    const terms = soughtTermsOf(query.words).flat();
    if (terms.every(({ guessSource }) => guessSource === undefined)) return [];
    return this.#find(query, "guessed").map(({ stretch: batch, key }) => `${batch.channel} ${key}`);
  }

  #find(
    query: TextQuery,
    reach: Reach,
    among: Iterable<MessageBatch> = this.#batches.values(),
  ): Found[] {
    const meant = [...among]
      .filter(({ channel }) => isInSearchScope(channel, query))
      .sort((a, b) => (a.to < b.to ? 1 : a.to > b.to ? -1 : 0));
    const spellings = soughtTermsOf(query.words).map((terms) => soughtBy(query, terms, reach));
    const countMax = reach === "guessed" ? guessesMax : foundMax.message;
    let found: Found[] = [];
    for (const batch of meant) {
      if (batch.to < (found[countMax - 1]?.lamport ?? 0)) break;
      const all = spellings.flatMap((sought) => foundIn(batch, sought, query, countMax));
      const more = [...new Map(all.map((each) => [each.key, each])).values()];
      if (more.length === 0) continue;
      found = [...found, ...more].sort((a, b) => (a.key < b.key ? 1 : -1)).slice(0, countMax);
    }
    return found;
  }
}

/** Returns what a line must contain, longest (most selective) first. */
function soughtBy(
  { tags = [], hasLink, hasFile }: TextQuery,
  terms: readonly SoughtTerm[],
  reach: Reach,
): readonly Needle[] {
  const words = terms.map(({ term, source, guessSource }) => {
    const start = reach !== "start" && matchesInside(term) ? "" : " ";
    const pattern = (reach === "guessed" ? guessSource : undefined) ?? source;
    const needle = pattern === undefined ? start + term : new RegExp(start + pattern, "gu");
    return { needle, length: start.length + term.length };
  });
  const marks = [
    ...tags.map(({ tag }) => tagMark(tag)),
    ...(hasLink ? [linkMark] : []),
    ...(hasFile ? [fileMark] : []),
  ].map((needle) => ({ needle, length: needle.length }));
  return [...words, ...marks].sort((a, b) => b.length - a.length).map(({ needle }) => needle);
}

function foundIn(
  batch: MessageBatch,
  sought: readonly Needle[],
  query: TextQuery,
  countMax: number,
): Found[] {
  const { words } = batch;
  const { beforeMs = Number.POSITIVE_INFINITY } = query;
  const isFromAuthor: boolean[] = [];
  const found: Found[] = [];
  for (const line of linesWith(words.lines, sought)) {
    const at = line * messageNumbers;
    const [place = 0, seq = 0, index = 0, lamport = 0, atMs = 0] = words.numbers.slice(
      at,
      at + messageNumbers,
    );
    const replica = words.authors[place];
    const isFrom = (isFromAuthor[place] ??= passesFrom(batch, place, query));
    if (replica === undefined || !isFrom || atMs >= beforeMs) continue;
    const key = orderKey({ id: { replica, seq, index }, lamport });
    if (found.push({ stretch: batch, key, lamport }) === countMax) break;
  }
  return found;
}

/** An imported message is from its original author, and not from its importer. */
function passesFrom(
  { words, members }: MessageBatch,
  place: number,
  { from, fromImported = "" }: TextQuery,
): boolean {
  if (from === undefined) return true;
  const [name, member] = [words.importedNames[place], members[place]];
  return name ? beginsName(fromImported, name) : member !== undefined && from.includes(member);
}

/** Yields the numbers of the lines that contain all the needles, ascending. */
function* linesWith(lines: string, [first = "", ...others]: readonly Needle[]): Generator<number> {
  let [number, begin] = [0, 0];
  while (begin < lines.length) {
    const at = indexIn(lines, first, begin);
    if (at < 0) return;
    let end = lines.indexOf("\n", begin);
    for (; end < at; end = lines.indexOf("\n", begin)) [number, begin] = [number + 1, end + 1];
    const line = lines.slice(begin, end);
    if (others.every((other) => indexIn(line, other, 0) >= 0)) yield number;
    [number, begin] = [number + 1, end + 1];
  }
}

function indexIn(text: string, needle: Needle, from: number): number {
  if (typeof needle === "string") return text.indexOf(needle, from);
  needle.lastIndex = from;
  return needle.exec(text)?.index ?? -1;
}
