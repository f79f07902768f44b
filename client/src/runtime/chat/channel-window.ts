/**
 * The part of a channel that is in memory, oldest first: messages read from the database, messages
 * applied since, and own messages that are not committed yet. It does no I/O.
 *
 * Invariants (tests cite the numbers):
 *  1. Every message appears once, whether it was read, applied, written here, or all three.
 *  2. There are no gaps. A message before the oldest one, or after the newest while newer ones
 *     exist, is not added until a page is read.
 *  3. A message keeps its key for the window's lifetime. One that was written here keeps the key
 *     that it had before it was committed.
 *  4. After the logs are reapplied (`beginAnew`), messages can have different ids and keys.
 *  5. Uncommitted own messages come last in the channel, in the order they were written.
 *  6. A message applied while a page is being read ends up in the window if it belongs there.
 */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { compareStamps, keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { ReplicaId, DocumentId } from "@skein/shared/id/id.ts";
import { loadedMessagesMax } from "./api.ts";
import type { WindowRow, MessageViews } from "../messages/message-views.ts";
import type { ChannelAmendments } from "../messages/channel-amendments.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

interface Page {
  /** Oldest first. */
  readonly messages: readonly StoredMessage[];
  readonly hasMore: boolean;
}

export class ChannelWindow {
  #rows: WindowRow[] = [];
  readonly #pending = new Map<string, WindowRow>();
  /** Maps a message id to the key under which the message was shown before it was committed. */
  readonly #ownKeys = new Map<string, string>();
  readonly #byKey = new Map<string, StoredMessage>();
  #hasOlder = true;
  #hasNewer = false;
  #loaded = false;
  /** Messages applied before the first page was read, or during a read. */
  #early: StoredMessage[] = [];
  #isReading = false;
  /** The logs are being reapplied in their original order, so the newest message arrives last. */
  #isReapplying = false;

  get rows(): readonly WindowRow[] {
    return this.#hasNewer ? [...this.#rows] : [...this.#rows, ...this.#pending.values()];
  }

  /** The committed messages. */
  get messages(): readonly StoredMessage[] {
    return this.#rows.flatMap(({ stored }) => stored ?? []);
  }

  /** The number of committed messages. */
  get length(): number {
    return this.#rows.length;
  }

  get hasOlder(): boolean {
    return this.#hasOlder;
  }

  get hasNewer(): boolean {
    return this.#hasNewer;
  }

  /** The key at which the next older page ends. Undefined before the first page is read. */
  get oldest(): OrderKey | undefined {
    const first = this.#rows[0]?.stored;
    return first && orderKey(first);
  }

  /** The key after which the next newer page begins. */
  get newest(): OrderKey | undefined {
    const last = this.#rows.at(-1)?.stored;
    return last && orderKey(last);
  }

  /** Returns undefined if the message is outside the window or not committed. */
  message(key: string): StoredMessage | undefined {
    return this.#byKey.get(key);
  }

  isPending(key: string): boolean {
    return this.#pending.has(key);
  }

  /** Whether the message belongs to the unloaded part before the window. */
  isOlder(message: StoredMessage): boolean {
    const first = this.#rows[0]?.stored;
    return this.#hasOlder && first !== undefined && compareStamps(message, first) < 0;
  }

  /** Whether fewer than `count` messages follow this one, counting uncommitted ones. */
  isAmongNewest(message: StoredMessage, count: number): boolean {
    if (this.#pending.size >= count) return false;
    const bound = this.#rows.at(this.#pending.size - count)?.stored;
    return bound === undefined || compareStamps(message, bound) >= 0;
  }

  /** Adds the page before the oldest message. */
  prepend({ messages, hasMore }: Page): void {
    this.#loaded = true;
    this.#hasOlder = hasMore;
    this.#addPage(messages);
  }

  /** Call this before reading a page for `prepend`, `append` or `show`. */
  beginReading(): void {
    this.#isReading = true;
  }

  /** Call this after every read, even an empty or failed one. */
  endReading(): void {
    if (this.#loaded) this.#addEarly();
  }

  /** Adds the page after the newest message. */
  append({ messages, hasMore }: Page): void {
    this.#hasNewer = hasMore;
    this.#addPage(messages);
  }

  /** Replaces the window with another part of the channel. */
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
   * Checks for messages that were stored without notifying this tab, between the window and the
   * given newest page. If there is such a gap, the window is cut off before it, even if some of the
   * newest messages were added meanwhile. Returns false if there is no gap.
   * @param holeTo if history before that page is still downloading from a snapshot, the key at
   * which it ends.
   */
  endBefore({ messages: [first], hasMore }: Page, holeTo: OrderKey | undefined): boolean {
    if (!hasMore || this.#hasNewer || (first !== undefined && this.isOlder(first))) return false;
    const keys = this.messages.map(orderKey);
    const from = first && orderKey(first);
    const behind = keys.filter((key) => from !== undefined && key >= from);
    const last = keys.at(-behind.length - 1);
    // A window that has the snapshot's messages also has their predecessors, so there is no gap.
    const isJoined =
      holeTo === undefined || holeTo === from || last === undefined || `${last}\0` === holeTo;
    if (from !== undefined && behind[0] === from && isJoined) return false;
    if (behind.length > 0) this.dropNewest(behind.length);
    this.#hasNewer = true;
    return true;
  }

  /** Adds an applied message. Returns false if it is outside the window or a duplicate. */
  add(message: StoredMessage): boolean {
    if (!this.#loaded || this.#isReading) this.#early.push(message);
    if (!this.#loaded || !this.#mayHold(message)) return false;
    const isNew = this.#insert(message);
    const { length } = this.#rows;
    if (length > loadedMessagesMax && this.#isReapplying) this.dropOldest(loadedMessagesMax / 2);
    else if (length > loadedMessagesMax) this.dropNewest(length - loadedMessagesMax);
    return isNew;
  }

  /**
   * Empties the window because the logs are applied again from the start, after copies of one
   * device wrote conflicting entries (a fork). Message ids may change.
   */
  beginAnew(): void {
    this.#rows = [];
    this.#byKey.clear();
    this.#ownKeys.clear();
    this.#early = [];
    this.#hasOlder = false;
    this.#hasNewer = false;
    this.#loaded = true;
    this.#isReapplying = true;
  }

  /** Removes the messages of a cancelled own entry. Returns false if the window had none. */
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

  /** Adds a message that was written in this tab and is not committed yet. */
  write(key: string, text: string, timeMs: number): void {
    this.#pending.set(key, { key, stored: undefined, text, timeMs });
  }

  /** Replaces the uncommitted message under `key` with the committed `message`. */
  commit(key: string, message: StoredMessage): void {
    this.#pending.delete(key);
    const id = keyOfId(message.id);
    const at = this.#rows.findIndex((row) => row.key === id);
    // If it was applied before its commit was reported, reinsert it under its original key.
    if (at >= 0) this.#rows.splice(at, 1);
    this.#byKey.delete(id);
    this.#ownKeys.set(id, key);
    if (this.#hasNewer) this.add(message);
    else this.#insert(message);
  }

  /** Whether the message can be added without leaving a gap. */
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

/**
 * What the parts of an open channel share. Its `window` is the messages in memory, and `amendments`
 * their edits, deletions, reactions and pins. A `message` parameter is a row's key in the window,
 * or a message's stable name, which is the same on every device.
 */
export interface ChannelHost {
  readonly core: SpaceCore;
  readonly channel: DocumentId;
  readonly window: ChannelWindow;
  readonly amendments: ChannelAmendments;
  readonly views: MessageViews;
  /** Returns the message's key, or undefined if it is outside the window. */
  keyHere(message: string): string | undefined;
  isClosed(): boolean;
  inBackground(reading: Promise<unknown>): void;
  readonly onChanged: () => void;
}
