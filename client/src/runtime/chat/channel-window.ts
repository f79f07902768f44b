/**
 * The part of a channel that is in memory, oldest first: what was read from the database, what was
 * applied since, and own messages that are still on their way to the disk. Plain data in, plain data out.
 *
 * Invariants (tests cite the numbers):
 *  1. Every message stands in it once, whichever ways it came: read, applied, or written here.
 *  2. It has no gaps: what lies before its oldest message, or after its newest where there are newer ones,
 *     is not in it until a page is read.
 *  3. A message keeps its key for as long as the window lives: one that was written here keeps the key
 *     it had before it was committed.
 *  4. Where everything is applied anew (`beginAnew`) messages have other ids and keys than before.
 *  5. Own messages on their way stand at the end of the channel, in the order they were written.
 *  6. What is applied while a page is read is in the window afterwards if it belongs there.
 */
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
import { compareStamps, keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { WindowRow } from "../messages/message-views.ts";

/** @public */
export type { WindowRow } from "../messages/message-views.ts";

interface Page {
  /** Oldest first. */
  readonly messages: readonly StoredMessage[];
  readonly hasMore: boolean;
}

/** No more is kept of what arrives or is applied anew; the rest is read when somebody comes to it. */
const rowsMax = 2_000;

export class ChannelWindow {
  #rows: WindowRow[] = [];
  readonly #pending = new Map<string, WindowRow>();
  /** By the id of a message: the key under which it was shown before it had one. */
  readonly #ownKeys = new Map<string, string>();
  readonly #byKey = new Map<string, StoredMessage>();
  #hasOlder = true;
  #hasNewer = false;
  #loaded = false;
  /** Applied before the first page was read, or while another is. */
  #early: StoredMessage[] = [];
  #isReading = false;
  /** Everything is applied anew, and comes in the order it was: the newest is last. */
  #isAnew = false;

  get rows(): readonly WindowRow[] {
    return this.#hasNewer ? [...this.#rows] : [...this.#rows, ...this.#pending.values()];
  }

  /** Those that are committed. */
  get messages(): readonly StoredMessage[] {
    return this.#rows.flatMap(({ stored }) => stored ?? []);
  }

  /** Of messages that are committed. */
  get length(): number {
    return this.#rows.length;
  }

  get hasOlder(): boolean {
    return this.#hasOlder;
  }

  get hasNewer(): boolean {
    return this.#hasNewer;
  }

  /** Where the next older page ends; undefined before the first one. */
  get oldest(): OrderKey | undefined {
    const first = this.#rows[0]?.stored;
    return first && orderKey(first);
  }

  /** After which message the next newer page begins. */
  get newest(): OrderKey | undefined {
    const last = this.#rows.at(-1)?.stored;
    return last && orderKey(last);
  }

  /** The committed message under a key; undefined for what is not here or not committed. */
  message(key: string): StoredMessage | undefined {
    return this.#byKey.get(key);
  }

  isPending(key: string): boolean {
    return this.#pending.has(key);
  }

  /** Whether it stands before the oldest message here, among those that are not. */
  isOlder(message: StoredMessage): boolean {
    const first = this.#rows[0]?.stored;
    return this.#hasOlder && first !== undefined && compareStamps(message, first) < 0;
  }

  /** Whether fewer than `count` of those here come after it, own ones that are on their way included. */
  isAmongNewest(message: StoredMessage, count: number): boolean {
    if (this.#pending.size >= count) return false;
    const bound = this.#rows.at(this.#pending.size - count)?.stored;
    return bound === undefined || compareStamps(message, bound) >= 0;
  }

  /** The messages before the oldest one here. */
  prepend({ messages, hasMore }: Page): void {
    this.#loaded = true;
    this.#hasOlder = hasMore;
    this.#addPage(messages);
  }

  /** Before anything is read that `prepend`, `append` or `show` gets. */
  beginReading(): void {
    this.#isReading = true;
  }

  /** Also if there was nothing, or it could not be had. */
  endReading(): void {
    if (this.#loaded) this.#addEarly();
  }

  /** The messages after the newest one here. */
  append({ messages, hasMore }: Page): void {
    this.#hasNewer = hasMore;
    this.#addPage(messages);
  }

  /** Another part of the channel in the place of this one. */
  show(messages: readonly StoredMessage[], hasOlder: boolean, hasNewer: boolean): void {
    this.#rows = [];
    this.#byKey.clear();
    this.#hasOlder = hasOlder;
    this.append({ messages, hasMore: hasNewer });
  }

  dropOldest(count: number): void {
    for (const { key } of this.#rows.splice(0, count)) this.#byKey.delete(key);
    this.#hasOlder = true;
  }

  dropNewest(count: number): void {
    for (const { key } of this.#rows.splice(-count)) this.#byKey.delete(key);
    this.#hasNewer = true;
  }

  /**
   * Where others stand between what is here and the newest ones, of which nobody has told: the window ends before
   * them, also if some of the newest have been added since. False if there is no such gap.
   * @param holeTo where the part of a snapshot ends that is still to come before them.
   */
  endBefore({ messages: [first], hasMore }: Page, holeTo: OrderKey | undefined): boolean {
    if (!hasMore || this.#hasNewer || (first !== undefined && this.isOlder(first))) return false;
    const keys = this.messages.map(orderKey);
    const from = first && orderKey(first);
    const behind = keys.filter((key) => from !== undefined && key >= from);
    const last = keys.at(-behind.length - 1);
    // What the snapshot holds was here before, and with it all that led up to it.
    const isJoined =
      holeTo === undefined || holeTo === from || last === undefined || `${last}\0` === holeTo;
    if (from !== undefined && behind[0] === from && isJoined) return false;
    if (behind.length > 0) this.dropNewest(behind.length);
    this.#hasNewer = true;
    return true;
  }

  /** Applied on this device. False if it lies before or after what is here, or was here. */
  add(message: StoredMessage): boolean {
    if (!this.#loaded || this.#isReading) this.#early.push(message);
    if (!this.#loaded || !this.#mayHold(message)) return false;
    const isNew = this.#insert(message);
    const { length } = this.#rows;
    if (length > rowsMax && this.#isAnew) this.dropOldest(rowsMax / 2);
    else if (length > rowsMax) this.dropNewest(length - rowsMax);
    return isNew;
  }

  /** What was applied is void, and is applied anew (a log was taken apart): under other ids, perhaps. */
  beginAnew(): void {
    this.#rows = [];
    this.#byKey.clear();
    this.#ownKeys.clear();
    this.#early = [];
    this.#hasOlder = false;
    this.#hasNewer = false;
    this.#loaded = true;
    this.#isAnew = true;
  }

  /** What an own entry brought is taken back. False if nothing of it is here. */
  remove(replica: ReplicaId, seq: number): boolean {
    const isOf = ({ id }: StoredMessage) => id.replica === replica && id.seq === seq;
    const before = this.#rows.length;
    this.#early = this.#early.filter((message) => !isOf(message));
    this.#rows = this.#rows.filter(({ key, stored }) => {
      if (stored === undefined || !isOf(stored)) return true;
      this.#byKey.delete(key);
      return false;
    });
    return this.#rows.length < before;
  }

  /** Written in this tab; not committed yet. */
  write(key: string, text: string, timeMs: number): void {
    this.#pending.set(key, { key, stored: undefined, text, timeMs });
  }

  /** What was written under `key` is committed as `message`. */
  commit(key: string, message: StoredMessage): void {
    this.#pending.delete(key);
    const id = keyOfId(message.id);
    const at = this.#rows.findIndex((row) => row.key === id);
    // Applied before its commit was reported: it takes the key it had until now.
    if (at >= 0) this.#rows.splice(at, 1);
    this.#byKey.delete(id);
    this.#ownKeys.set(id, key);
    if (this.#hasNewer) this.add(message);
    else this.#insert(message);
  }

  /** Whether nothing that is not here stands between it and what is. */
  #mayHold(message: StoredMessage): boolean {
    if (this.isOlder(message)) return false;
    const last = this.#rows.at(-1)?.stored;
    return !this.#hasNewer || last === undefined || compareStamps(message, last) < 0;
  }

  #addPage(messages: readonly StoredMessage[]): void {
    for (const message of messages) this.#insert(message);
    this.#addEarly();
  }

  #addEarly(): void {
    const early = this.#early;
    this.#early = [];
    this.#isReading = false;
    for (const message of early) this.add(message);
  }

  #insert(message: StoredMessage): boolean {
    const id = keyOfId(message.id);
    const key = this.#ownKeys.get(id) ?? id;
    if (this.#byKey.has(key)) return false;
    this.#byKey.set(key, message);
    const { text, timeMs } = message;
    let at = this.#rows.length;
    for (; at > 0; at--) {
      const before = this.#rows[at - 1]?.stored;
      if (before === undefined || compareStamps(before, message) < 0) break;
    }
    this.#rows.splice(at, 0, { key, stored: message, text, timeMs });
    return true;
  }
}
