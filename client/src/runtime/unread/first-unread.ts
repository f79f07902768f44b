/**
 * Tracks the first unread message in an open channel, where the "new messages" line is drawn. It is
 * found when the channel opens, and moves when messages arrive unseen or the user marks one as
 * unread.
 */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { covers, seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { compareStamps, keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import { farMessages } from "./far-messages.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { unreadSince } from "../../engine/core/unread-since.ts";
import { type UnreadHere, unreadMessages } from "./unread-messages.ts";

/**
 * With more unread messages than this, the channel opens at the newest ones, and the first unread
 * is found in the background.
 */
const unreadMax = 500;
const unreadMaxFar = 20_000;

export interface ReadState {
  /** How far the user has read in the channel. */
  readonly mark: () => VersionVector;
  /**
   * The "mark unread" flag: the message from which on everything is unread, regardless of `mark`.
   */
  readonly flag: () => OrderKey | undefined;
  readonly setFlag: (from: OrderKey | undefined) => Promise<void>;
}

export class FirstUnread {
  /** The key of the first unread message. */
  readonly key = new Cell<string | undefined>(undefined);
  #first: StoredMessage | undefined;
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  readonly #readState: ReadState;
  /**
   * The flag was set or cleared while the channel was open, so reading does not clear it until the
   * channel is reopened.
   */
  #isFlagDone = false;
  /**
   * The flag when the line was drawn. A flag that was set elsewhere since is cleared only when its
   * own message is read.
   */
  #flagFound: OrderKey | undefined;

  constructor(core: SpaceCore, channel: DocumentId, reading: ReadState) {
    this.#core = core;
    this.#channel = channel;
    this.#readState = reading;
  }

  /**
   * Returns the unread messages to open the channel at, oldest first. Empty if there are too many.
   */
  async find(): Promise<readonly StoredMessage[]> {
    this.#flagFound = this.#readState.flag();
    const found = await this.#read(unreadMax);
    if (found === undefined) return [];
    const { messages, far } = found;
    const isNone = messages.length === 0;
    if (messages.length < unreadMax && !(isNone && far.length > 0)) return messages;
    const first = isNone ? this.#firstOf(found) : this.#read(unreadMaxFar).then(firstOf);
    first.then(
      (message) => this.begin(message),
      // The next successful count of unread messages ends the warning.
      (error: unknown) => this.#core.device.troubles.storage("unread", error),
    );
    return [];
  }

  /**
   * Moves the line to a message that arrives unseen, unless it is already at an earlier unread one.
   * @param isAtEnd false for a message that sorts further up because it was written offline.
   */
  came(message: StoredMessage, isAtEnd: boolean): void {
    const isSeen = isAtEnd && this.#core.device.platform.page.active.get();
    if (isSeen || !this.#isUnread(message)) return;
    const first = this.#first;
    if (first === undefined || this.#isRead(first) || compareStamps(message, first) < 0)
      this.begin(message);
  }

  begin(first: StoredMessage | undefined, key = first && keyOfId(first.id)): void {
    this.#first = first;
    this.key.set(key);
  }

  /**
   * Called when an entry is removed. Returns true if the line was at its message and must be found
   * again.
   */
  forget(replica: ReplicaId, seq: number): boolean {
    const id = this.#first?.id;
    if (id?.replica !== replica || id.seq !== seq) return false;
    this.begin(undefined);
    return true;
  }

  /** Returns the first unread message if it has this key, even outside the window. */
  message(key: string): StoredMessage | undefined {
    return key === this.key.get() ? this.#first : undefined;
  }

  /** Called when the user has seen a message. Returns true if the read mark must advance. */
  read(message: StoredMessage): boolean {
    if (this.#isMine(message)) return false;
    const from = this.#readState.flag();
    const key = orderKey(message);
    const isReached = from !== undefined && (from === this.#flagFound ? key >= from : key === from);
    if (isReached && !this.#isFlagDone) {
      this.#setFlag(undefined).catch((error: unknown) =>
        this.#core.device.troubles.writing(`unread ${this.#channel}`, error),
      );
    }
    return !covers(this.#readState.mark(), message.id.replica, message.id.seq);
  }

  /** Marks everything as read. Resolves with the read mark that covers all messages by others. */
  async readAll(): Promise<VersionVector> {
    const core = this.#core;
    const counts = await core.device.queries.channel(core.tag, this.#channel);
    if (this.#readState.flag() !== undefined) await this.#setFlag(undefined);
    this.begin(undefined);
    const own = core.ownReplicas();
    const others = [...(counts?.authors ?? [])].filter(([replica]) => !own.has(replica));
    // `seqs` is empty for an author whose newest messages have all disappeared.
    const applied = core.vector.get();
    return new Map(others.map(([log, { seqs }]) => [log, seqs.at(-1) ?? seqOf(applied, log)]));
  }

  async mark(key: string, message: StoredMessage): Promise<void> {
    this.begin(message, key);
    await this.#setFlag(orderKey(message));
  }

  #read(countMax: number): Promise<UnreadHere | undefined> {
    const { mark, flag } = this.#readState;
    const looking = { countMax, from: flag() };
    return unreadMessages(this.#core, this.#channel, mark(), looking);
  }

  /** The first of the old messages that arrived late. */
  async #firstOf({ far, since }: UnreadHere): Promise<StoredMessage | undefined> {
    return firstOf(await farMessages(this.#core, this.#channel, far, since));
  }

  #isMine({ id }: StoredMessage): boolean {
    return this.#core.memberOf(id.replica) === this.#core.me;
  }

  /**
   * Uses the same rule as the unread count: excludes own messages, those from before the user
   * joined, and those read on another device.
   */
  #isUnread(message: StoredMessage): boolean {
    const since = this.#core.preview?.outline?.since ?? unreadSince(this.#core);
    if (since === undefined || compareStamps(message, since) < 0) return false;
    return !this.#isMine(message) && !this.#isRead(message);
  }

  #isRead({ id }: StoredMessage): boolean {
    const { mark, flag } = this.#readState;
    return flag() === undefined && covers(mark(), id.replica, id.seq);
  }

  #setFlag(from: OrderKey | undefined): Promise<void> {
    this.#isFlagDone = true;
    return this.#readState.setFlag(from);
  }
}

const firstOf = (
  found: { readonly messages: readonly StoredMessage[] } | undefined,
): StoredMessage | undefined => found?.messages[0];
