/**
 * A channel's messages in the database: segments (chat/segment.ts) of about a hundred under the
 * order key they begin with, and one row that counts, since `count()` over a long channel takes
 * seconds. Reading touches the segments it shows and no others, however long the channel is.
 */
import { firstKey, type OrderKey, orderKey } from "../chat/order-key.ts";
import { countBelow, emptySegment, insertIntoSegment, sortBatch } from "../chat/segment.ts";
import { seqOf, type VersionVector } from "../clock/version-vector.ts";
import type { OpId } from "../crdt/crdt.ts";
import type { Message } from "../crdt/op/channel.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { type MessageColumns, packMessages, unpackMessages } from "./columns.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Key, Reading, Writing } from "./kv.ts";
import { pendingBelow, pendingFrom, type PendingSegment } from "./snapshot/pending-rows.ts";
import { stores } from "./stores.ts";

/** A message, and when this device learned of it. */
export interface KeptMessage extends Message {
  readonly appliedAtMs: number;
}

/** A row of `channels`. */
export interface ChannelCounts {
  readonly count: number;
  /** The newest message in the order of the channel. */
  readonly newest: OrderKey;
  readonly authors: ReadonlyMap<ReplicaId, AuthorCounts>;
}

export interface AuthorCounts {
  readonly count: number;
  /** Of the author's newest messages here, ascending, at most `newestSeqsMax`. */
  readonly seqs: readonly number[];
}

/** Who has written less than so much since it was read is counted without being looked for. */
export const newestSeqsMax = 8;

export interface MessagePage {
  /** Oldest first. */
  readonly messages: readonly KeptMessage[];
  /** Whether there are more in the direction of reading. */
  readonly hasMore: boolean;
  /**
   * Where those that come next are on their way (`hasMore` is true): the first key of their segment of
   * the snapshot. Read again once it was filled.
   */
  readonly pending: OrderKey | undefined;
}

export interface Unread {
  /** Oldest first; at most the maximum that was asked for, and then there may be more. */
  readonly messages: readonly KeptMessage[];
  /** How many more are known to be on their way, with the part of a snapshot that they are in. */
  readonly coming: number;
  /** Entries of which it is known that they hold more, further back than anybody looks through. */
  readonly far: readonly Pick<OpId, "replica" | "seq">[];
  /**
   * Of authors whose older messages do not count, or are too many to tell, the last of these. Who adds them
   * to the mark need not have them looked for again.
   */
  readonly before: VersionVector;
}

export interface UnreadBounds {
  /** What was said before this is nobody's business here: the person came later. */
  readonly since?: OrderKey | undefined;
  /** From this message on all count, whatever the mark and `since` say: somebody wants them to. */
  readonly from?: OrderKey | undefined;
}

/** Segments that are looked through for unread messages: some 8,000 messages, a tenth of a second. */
const lookedThroughMax = 64;

type MessageSegment = readonly KeptMessage[];

/** Puts messages in their places. `batch` in any order; what is held already counts once. */
export async function insertMessages(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  batch: readonly KeptMessage[],
): Promise<void> {
  const counts = await channelCounts(tx, space, channel);
  const added = await placeMessages(tx, space, channel, batch, counts?.newest);
  if (added.length > 0) tx.put(stores.channels, [space, channel], counted(counts, added));
}

/**
 * The same without counting: those that were not held, in order.
 * @param newest key of the channel's newest message; undefined if it has none.
 */
export async function placeMessages(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  batch: readonly KeptMessage[],
  newest: OrderKey | undefined,
): Promise<readonly Message[]> {
  const sorted = sortBatch(batch);
  const added: Message[] = [];
  let at = 0;
  while (at < sorted.length) {
    const first = sorted[at];
    if (first === undefined) break;
    const key = orderKey(first);
    const segment = (await segmentWith(tx, space, channel, key)) ?? emptySegment;
    // Mostly the newest arrive, which the last segment takes: then nothing lies behind.
    const isLast = newest === undefined || newest < key;
    const next = isLast ? undefined : await keyAfter(tx, space, channel, segment.key);
    const end = countBelow(sorted, at, next);
    const insertion = insertIntoSegment(segment, sorted.slice(at, end));
    for (const { key: begin, messages } of insertion.changed) {
      const row = packMessages(messages as readonly KeptMessage[]);
      tx.put(stores.messages, [space, channel, begin], row);
    }
    added.push(...insertion.added);
    at = end;
  }
  return added;
}

/** `added` is in the order of the channel, and not counted yet. */
export function counted(
  before: ChannelCounts | undefined,
  added: readonly Message[],
): ChannelCounts {
  const seqsByAuthor = new Map<ReplicaId, number[]>();
  for (const { id } of added) {
    const seqs = seqsByAuthor.get(id.replica);
    if (seqs === undefined) seqsByAuthor.set(id.replica, [id.seq]);
    else seqs.push(id.seq);
  }
  const authors = new Map(before?.authors);
  for (const [replica, more] of seqsByAuthor) {
    const { count, seqs } = authors.get(replica) ?? { count: 0, seqs: [] };
    const newestSeqs = [...seqs, ...more].sort((a, b) => a - b).slice(-newestSeqsMax);
    authors.set(replica, { count: count + more.length, seqs: newestSeqs });
  }
  const last = added[added.length - 1];
  const keys = [
    before?.newest ?? firstKey,
    last === undefined ? firstKey : orderKey(last),
  ] as const;
  const newest = keys[0] > keys[1] ? keys[0] : keys[1];
  return { count: (before?.count ?? 0) + added.length, newest, authors };
}

export const channelCounts = async (
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
): Promise<ChannelCounts | undefined> =>
  (await tx.get(stores.channels, [space, channel])) as ChannelCounts | undefined;

export async function allChannelCounts(
  tx: Reading,
  space: SpaceTag,
): Promise<Map<DocumentId, ChannelCounts>> {
  const rows = await tx.range(stores.channels, beginningWith(space));
  return new Map(
    rows.map(({ key, value }) => [partOf<DocumentId>(key, 1), value as ChannelCounts] as const),
  );
}

/** The `limit` messages before `before`, or the newest ones. */
export async function messagesBefore(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  before: OrderKey | undefined,
  limit: number,
): Promise<MessagePage> {
  const newestFirst: KeptMessage[] = [];
  const page = (hasMore: boolean, pending?: OrderKey): MessagePage => ({
    messages: newestFirst.reverse(),
    hasMore,
    pending,
  });
  const [hole, segments] = await Promise.all([
    pendingBelow(tx, space, channel, before),
    segmentsBefore(tx, space, channel, before),
  ]);
  if (hole !== undefined && isBelow(hole, before)) return page(true, hole.first);
  for await (const segment of segments) {
    for (const message of segment.toReversed()) {
      const key = orderKey(message);
      if (before !== undefined && key >= before) continue;
      // Late ones may stand there already; they are shown with those around them.
      if (hole?.before !== undefined && key < hole.before) return page(true, hole.first);
      if (newestFirst.length === limit) return page(true);
      newestFirst.push(message);
    }
  }
  return page(hole !== undefined, hole?.first);
}

/** Whether what is read back from `before` (undefined: from the newest) begins in the hole. */
const isBelow = (hole: PendingSegment, before: OrderKey | undefined): boolean =>
  hole.before === undefined || (before !== undefined && before <= hole.before);

/** The `limit` messages from `from` on, with the one that bears this key. */
export async function messagesFrom(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  from: OrderKey,
  limit: number,
): Promise<MessagePage> {
  const messages: KeptMessage[] = [];
  const hole = await pendingFrom(tx, space, channel, from);
  const page = (hasMore: boolean, pending?: OrderKey): MessagePage => ({
    messages,
    hasMore,
    pending,
  });
  if (hole !== undefined && hole.first <= from) return page(true, hole.first);
  // Where all messages of the oldest segment have disappeared, it has too.
  let segment =
    (await segmentWith(tx, space, channel, from)) ?? (await segmentAfter(tx, space, channel, from));
  while (segment !== undefined) {
    for (const message of segment.messages) {
      const key = orderKey(message);
      if (key < from) continue;
      if (hole !== undefined && key >= hole.first) return page(true, hole.first);
      if (messages.length === limit) return page(true);
      messages.push(message);
    }
    segment = await segmentAfter(tx, space, channel, segment.key);
  }
  return page(hole !== undefined, hole?.first);
}

/** Those that are here, in the order of `keys`. Neighbours among them share the reading of their segment. */
export async function messagesAt(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  keys: readonly OrderKey[],
): Promise<KeptMessage[]> {
  const found: KeptMessage[] = [];
  let atHand = new Map<OrderKey, KeptMessage>();
  for (const key of keys) {
    if (!atHand.has(key)) {
      const segment = await segmentWith(tx, space, channel, key);
      atHand = new Map(segment?.messages.map((message) => [orderKey(message), message]));
    }
    const message = atHand.get(key);
    if (message !== undefined) found.push(message);
  }
  return found;
}

/**
 * The messages that `mark` does not cover and that are not by `own`, at most `countMax`. Costs one
 * row when all is read; otherwise it goes back from the newest as far as unread ones can be.
 */
export async function unreadMessages(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  mark: VersionVector,
  own: ReadonlySet<ReplicaId>,
  countMax: number,
  { since = firstKey, from }: UnreadBounds = {},
): Promise<Unread> {
  const counts = await channelCounts(tx, space, channel);
  /** How many unread messages of each author are still to be found. */
  const left = new Map<ReplicaId, number>();
  for (const [author, of] of counts?.authors ?? []) {
    const unread = own.has(author) ? 0 : unreadOf(of, seqOf(mark, author));
    if (unread > 0) left.set(author, unread);
  }
  const newestFirst: KeptMessage[] = [];
  const found = (more: Partial<Unread> = {}): Unread => ({
    ...{ coming: 0, far: [], before: new Map<ReplicaId, number>(), ...more },
    messages: newestFirst.reverse(),
  });
  const isEnough = (key: OrderKey) =>
    newestFirst.length === countMax || (left.size === 0 && (from === undefined || key <= from));
  const isAllRead = left.size === 0 && (from === undefined || (counts?.newest ?? firstKey) < from);
  if (isAllRead || countMax === 0) return found();
  const [hole, newest] = await Promise.all([
    pendingBelow(tx, space, channel, undefined),
    segmentsBefore(tx, space, channel, undefined),
  ]);
  const floor = hole === undefined ? firstKey : hole.before;
  const begin = from !== undefined && from < since ? from : since;
  const isHoleMeant = hole !== undefined && (hole.before ?? `${counts?.newest}\0`) > begin;
  const coming = () => found({ coming: isHoleMeant ? sumOf(left.values()) : 0 });
  let segments = 0;
  for await (const segment of newest) {
    for (const message of segment.toReversed()) {
      const key = orderKey(message);
      // Further back nobody can look before it has come.
      if (floor === undefined || key < floor) return coming();
      if (key < begin) return found({ before: lastBefore(counts, left.keys(), newestFirst) });
      const { replica, seq } = message.id;
      // An author's messages stand in the order of their seqs: below a read one all are read.
      const isRead = seq <= seqOf(mark, replica);
      const rest = left.get(replica);
      if (rest !== undefined) {
        if (isRead || rest === 1) left.delete(replica);
        else left.set(replica, rest - 1);
      }
      const isMeant = !isRead || (from !== undefined && key >= from);
      if (isMeant && !own.has(replica)) newestFirst.push(message);
      if (isEnough(key)) return found();
    }
    if (++segments === lookedThroughMax) break;
  }
  if (hole !== undefined) return coming();
  const far: Pick<OpId, "replica" | "seq">[] = [];
  const untold = [...left].flatMap(([replica, rest]) => (Number.isFinite(rest) ? [] : [replica]));
  const before = new Map(lastBefore(counts, untold, newestFirst));
  for (const [replica, rest] of left) {
    const seqs = counts?.authors.get(replica)?.seqs ?? [];
    const last = before.get(replica) ?? Number.POSITIVE_INFINITY;
    const unread = seqs.filter((seq) => seq > seqOf(mark, replica) && seq <= last).slice(0, rest);
    far.push(...[...new Set(unread)].map((seq) => ({ replica, seq })));
    if (before.has(replica) && unread[0] !== undefined) before.set(replica, unread[0] - 1);
  }
  return found({ far, before });
}

/** Of those that can be told. */
const sumOf = (rests: Iterable<number>): number =>
  [...rests].filter(Number.isFinite).reduce((sum, rest) => sum + rest, 0);

/** Of each of these authors the last message before those that were found. */
function lastBefore(
  counts: ChannelCounts | undefined,
  authors: Iterable<ReplicaId>,
  newestFirst: readonly KeptMessage[],
): VersionVector {
  const last = new Map<ReplicaId, number>();
  for (const author of authors) {
    const oldest = newestFirst.findLast(({ id }) => id.replica === author);
    const seq = oldest ? oldest.id.seq - 1 : counts?.authors.get(author)?.seqs.at(-1);
    if (seq !== undefined) last.set(author, seq);
  }
  return last;
}

/** How many messages of an author are newer than `seq`; infinite where only looking can tell. */
function unreadOf({ count, seqs }: AuthorCounts, seq: number): number {
  const newer = seqs.filter((each) => each > seq).length;
  return newer < seqs.length || newer === count ? newer : Number.POSITIVE_INFINITY;
}

interface PlacedSegment {
  readonly key: OrderKey;
  readonly messages: MessageSegment;
}

const placed = (
  row: { readonly key: Parameters<typeof partOf>[0]; readonly value: unknown } | undefined,
): PlacedSegment | undefined =>
  row && {
    key: partOf<OrderKey>(row.key, 2),
    messages: unpackMessages(row.value as MessageColumns),
  };

/** The segment that holds the message with this key, if there is one. */
async function segmentWith(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  key: OrderKey,
): Promise<PlacedSegment | undefined> {
  const [row] = await tx.range(stores.messages, {
    from: [space, channel],
    before: [space, channel, `${key}\0`],
    reverse: true,
    limit: 1,
  });
  return placed(row);
}

async function segmentAfter(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  key: OrderKey,
): Promise<PlacedSegment | undefined> {
  const [row] = await tx.range(stores.messages, {
    from: [space, channel, `${key}\0`],
    before: beginningWith(space, channel).before,
    limit: 1,
  });
  return placed(row);
}

const keyAfter = async (
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  key: OrderKey,
): Promise<OrderKey | undefined> => (await segmentAfter(tx, space, channel, key))?.key;

/** A page mostly lies in two, and each answer of the database waits for whatever the page is drawing. */
const segmentsAtOnce = 2;

/**
 * From the one that holds what comes before `before` (or from the newest) back to the oldest. The first of them
 * are asked for at once, beside whatever else the caller asks.
 */
async function segmentsBefore(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  before: OrderKey | undefined,
): Promise<AsyncIterable<MessageSegment>> {
  const whole = beginningWith(space, channel);
  const rowsBefore = (end: Key) =>
    tx.range(stores.messages, { ...whole, before: end, reverse: true, limit: segmentsAtOnce });
  let rows = await rowsBefore(before === undefined ? whole.before : [space, channel, before]);
  return (async function* () {
    for (;;) {
      for (const { value } of rows) yield unpackMessages(value as MessageColumns);
      const last = rows[segmentsAtOnce - 1];
      if (last === undefined) return;
      rows = await rowsBefore(last.key);
    }
  })();
}
