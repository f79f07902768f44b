/**
 * Loads one channel's messages into its space's search index, in batches by Lamport time, newest
 * first. A batch comes from the on-disk cache if an earlier search stored it (search-index-rows.ts).
 * Otherwise it is built from the messages and then cached. Calls must not overlap.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { type OrderKey, orderKey, timeKey } from "@skein/shared/crdt/order-key.ts";
import { splitTrailer } from "@skein/shared/chat/mention-trailer.ts";
import { withoutPollFooter } from "@skein/shared/chat/poll.ts";
import { keyOfMessage } from "@skein/shared/chat/file.ts";
import { keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import { nameOfPending, pendingRow } from "@skein/shared/device/snapshot/pending-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { Span } from "@skein/shared/read-models/search-index-rows.ts";
import { SearchIndexStore } from "@skein/shared/read-models/search-index-store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { RemoteIndex } from "./local-index.ts";
import {
  messageCount,
  type MessageTerms,
  type IndexedMessage,
  termsFormatVersion,
} from "../../model/search/message-scan.ts";
import { amendedMessages, textOf } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { currentText } from "../messages/mention-text.ts";

/** The number of messages per batch. After an edit, the next search rebuilds one batch. */
export const messagesPerBatch = 500;
/** The number of batches per step: read from the cache, or built. */
const batchesPerStep = { read: 16, made: 8 } as const;

const openEnd = Number.POSITIVE_INFINITY;

interface Indexed extends Span {
  /** Some of its messages are still downloading. */
  readonly isPartial: boolean;
  /** The number of its messages in the index. */
  readonly count?: number;
}

interface Read extends Indexed {
  /** All stored messages in its time range, oldest first. */
  readonly messages: readonly Message[];
}

export class ChannelIndexer {
  readonly #core: SpaceCore;
  readonly #index: RemoteIndex;
  readonly #channel: DocumentId;
  readonly #cache: SearchIndexStore;
  readonly #batchSize: number;
  /** The indexed batches, newest first. They do not overlap. */
  #indexed: readonly Indexed[] = [];
  /**
   * Some batches were built while a snapshot's edits, deletions and files were still downloading.
   */
  #lacksAmendments = false;

  constructor(core: SpaceCore, index: RemoteIndex, channel: DocumentId, messagesAtOnce: number) {
    this.#core = core;
    this.#index = index;
    this.#channel = channel;
    this.#cache = new SearchIndexStore(core.device.kv, core.tag);
    this.#batchSize = messagesAtOnce;
  }

  get isPartial(): boolean {
    return this.#lacksAmendments || this.#indexed.some(({ isPartial }) => isPartial);
  }

  /** The number of messages in the index. */
  get count(): number {
    return this.#indexed.reduce((sum, { count = 0 }) => sum + count, 0);
  }

  /** Treats what is cached as indexed, so that `read` only builds what the cache lacks. */
  async skipCached(): Promise<void> {
    const spans = await this.#cache.spans(this.#channel);
    // Outdated batches are replaced newest first, so if the oldest is current, all are.
    const [oldest] = await this.#cache.stretches(this.#channel, spans.at(-1)?.to ?? 0, 1);
    if (oldest === undefined || !isCurrentFormat(oldest.words)) return;
    this.#indexed = spans.map((span) => ({ ...span, isPartial: false }));
  }

  /** The newest time range that the index lacks. It ends at infinity if no newer batch exists. */
  get gap(): Span | undefined {
    let to = openEnd;
    for (const indexed of this.#indexed) {
      if (indexed.to < to) return { from: indexed.to + 1, to };
      to = indexed.from - 1;
    }
    return to < 0 ? undefined : { from: 0, to };
  }

  /**
   * Drops the batches with these Lamport times, because messages there were added, changed or
   * removed.
   */
  changed(times: readonly number[]): void {
    this.#drop(({ from, to }) => times.some((time) => from <= time && time <= to));
  }

  /**
   * Called when a snapshot part arrives: either messages, or the edits and files of all messages.
   */
  async filled(): Promise<void> {
    const lacked = this.#lacksAmendments;
    // If the database fails, the next step checks again.
    this.#lacksAmendments &&= await this.#areAmendmentsComing().catch(() => false);
    this.#drop(({ isPartial }) => isPartial || lacked !== this.#lacksAmendments);
  }

  /** Indexes the next part of the gap. Rejects if the database or the worker fails. */
  async read(): Promise<void> {
    const { gap } = this;
    if (gap === undefined) return;
    const [newest] = await this.#cache.stretches(this.#channel, gap.to, 1);
    if (newest === undefined || newest.from < gap.from || !isCurrentFormat(newest.words)) {
      return this.#build(gap);
    }
    if (newest.to < gap.to) return this.#build({ from: newest.to + 1, to: gap.to });
    for (const kept of await this.#cache.stretches(this.#channel, gap.to, batchesPerStep.read)) {
      const { from, to, words } = kept;
      if (from >= gap.from && isCurrentFormat(words))
        this.#put({ from, to, isPartial: false }, words);
    }
  }

  async #build(gap: Span): Promise<void> {
    const [lease, areComing] = await Promise.all([this.#lease(), this.#areAmendmentsComing()]);
    this.#lacksAmendments ||= areComing;
    // Build only one batch at first, so that other channels' newest messages are not delayed.
    const count = gap.to === openEnd ? 1 : batchesPerStep.made;
    const making: Promise<void>[] = [];
    try {
      for (let { to } = gap; to >= gap.from && making.length < count;) {
        const read = await this.#newestOf({ from: gap.from, to });
        // The worker and the disk process this batch while the next one is read.
        const made = this.#buildBatch(read, lease);
        made.catch(() => undefined);
        making.push(made);
        to = read.from - 1;
      }
    } finally {
      // Even if the step fails, wait for every batch, so that none enters the index later.
      await Promise.allSettled(making);
    }
    await Promise.all(making);
  }

  async #areAmendmentsComing(): Promise<boolean> {
    const { device, tag } = this.#core;
    const name = nameOfPending({ kind: "parked" });
    const row = await device.kv.read([stores.pending], (tx) =>
      pendingRow(tx, tag, this.#channel, name),
    );
    return row !== undefined;
  }

  /**
   * Takes the lease, a random token that later writes to the channel's cache must present.
   * Undefined if the channel is too short to cache.
   */
  async #lease(): Promise<string | undefined> {
    const { device, tag } = this.#core;
    const counts = await device.queries.channel(tag, this.#channel);
    if (!this.#isWorthCaching(counts?.count ?? 0)) return undefined;
    const lease = toHex(device.env.random.bytes(8));
    await this.#cache.lease(this.#channel, lease);
    return lease;
  }

  async #buildBatch({ messages, ...indexed }: Read, lease: string | undefined): Promise<void> {
    const { from, isPartial } = indexed;
    const amended = await amendedMessages(this.#core, this.#channel, messages);
    const words = await this.#index.ask("wordsOf", await this.searchableTexts(amended));
    this.#put(indexed, words);

    // Do not cache a batch that omits expired messages, because the clock may be wrong.
    const isLasting = amended.length === messages.length && amended.every(this.#isSettled);
    const to = indexed.to === openEnd ? messages.at(-1)?.lamport : indexed.to;
    // A small newest batch is cached later, once it has grown. A batch between two others will not
    // grow.
    const isWorth = indexed.to !== openEnd || this.#isWorthCaching(messages.length);
    if (isPartial || !isWorth || !isLasting || to === undefined || lease === undefined) return;
    await this.#cache.keep(this.#channel, lease, { from, to, words });
  }

  /** Reads the batch at the end of the gap. */
  async #newestOf(gap: Span): Promise<Read> {
    const { device, tag } = this.#core;
    let before = gap.to === openEnd ? undefined : (timeKey(gap.to + 1) as OrderKey);
    for (let read: readonly Message[] = []; ;) {
      const page = await device.queries.messagesBefore(tag, this.#channel, before, this.#batchSize);
      read = [...page.messages, ...read];
      const [oldest] = read;
      const isPartial = page.pending !== undefined && (oldest?.lamport ?? openEnd) >= gap.from;
      const isAll = oldest === undefined || !page.hasMore || isPartial;
      // More messages may share the oldest Lamport time, so leave that time to the next batch.
      const from = isAll ? gap.from : Math.max(gap.from, oldest.lamport + 1);
      const messages = read.filter(({ lamport }) => lamport >= from);
      if (isAll || from === gap.from || this.#isWorthCaching(messages.length))
        return { messages, from, to: gap.to, isPartial };
      before = orderKey(oldest);
    }
  }

  /** Fewer messages are read quickly enough without a cache. */
  #isWorthCaching(messages: number): boolean {
    return 2 * messages >= this.#batchSize;
  }

  async searchableTexts(amended: readonly AmendedMessage[]): Promise<IndexedMessage[]> {
    const [first, last] = [amended[0]?.message, amended.at(-1)?.message];
    if (first === undefined || last === undefined) return [];
    const { device, tag } = this.#core;
    const placed = await device.queries.files(tag, this.#channel, first.lamport, last.lamport);
    const filesByMessage = Map.groupBy(placed, keyOfMessage);
    return amended
      .filter(({ isDeleted }) => !isDeleted)
      .map((each) => {
        const { id, lamport, timeMs } = each.message;
        const names = filesByMessage.get(keyOfId(id))?.map(({ file }) => file.name);
        // A mention is found by the name as written, and by the member's name now.
        const written = withoutPollFooter(splitTrailer(textOf(each)).text);
        const { text: shown } = currentText(this.#core, each);
        const text = shown === written ? written : `${written}\n${shown}`;
        return { id, lamport, atMs: shownMs(timeMs), text, files: names?.join(" ") };
      });
  }

  /** An edit's validity is unknown until this tab knows which member each device belongs to. */
  readonly #isSettled = ({ message, amendments }: AmendedMessage): boolean => {
    if (amendments.length === 0) return true;
    const authors = authorsIn(this.#core);
    return [message, ...amendments].every(({ id }) => authors.memberOf(id.replica) !== undefined);
  };

  #put(indexed: Indexed, words: MessageTerms): void {
    const members = words.authors.map((log) => authorsIn(this.#core).memberOf(log));
    this.#index.tell("putStretch", { channel: this.#channel, to: indexed.to, words, members });
    const at = this.#indexed.findLastIndex(({ to }) => to > indexed.to) + 1;
    this.#indexed = this.#indexed.toSpliced(at, 0, { ...indexed, count: messageCount(words) });
  }

  #drop(isStale: (indexed: Indexed) => boolean): void {
    const stale = new Set(this.#indexed.filter(isStale));
    for (const { to } of stale) this.#index.tell("dropStretch", this.#channel, to);
    this.#indexed = this.#indexed.filter((indexed) => !stale.has(indexed));
  }
}

const isCurrentFormat = (words: unknown): words is MessageTerms =>
  (words as Partial<MessageTerms>).form === termsFormatVersion;
