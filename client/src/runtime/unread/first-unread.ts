/**
 * Where in an open channel new messages begin for this person: found when it opens, drawn anew for what comes
 * while nobody looks, and moved by whoever marks a message unread.
 */
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
import { covers, seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { compareStamps, keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { type UnreadHere, unreadMessages } from "./unread-messages.ts";

/** Who has more than this before them sees the newest first: where they left off is a way to go. */
const unreadMax = 500;
const unreadMaxFar = 20_000;

export interface Reading {
  /** How far this person has read here. */
  readonly mark: () => VersionVector;
  /** From which message on all is unread, whatever the mark says. */
  readonly flag: () => OrderKey | undefined;
  readonly setFlag: (from: OrderKey | undefined) => Promise<void>;
}

export class FirstUnread {
  /** Key of the message. */
  readonly key = new Cell<string | undefined>(undefined);
  #first: StoredMessage | undefined;
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  readonly #reading: Reading;
  /** It was set or taken away while the channel was open, and is left alone until the next time. */
  #isFlagDone = false;
  /** As it was when the line was drawn. One that was set elsewhere since has led nobody here to its message. */
  #flagFound: OrderKey | undefined;

  constructor(core: SpaceCore, channel: DocumentId, reading: Reading) {
    this.#core = core;
    this.#channel = channel;
    this.#reading = reading;
  }

  /** What the channel is to be opened at, oldest first; nothing if that is too much to begin with. */
  async find(): Promise<readonly StoredMessage[]> {
    this.#flagFound = this.#reading.flag();
    const found = await this.#read(unreadMax);
    if (found === undefined) return [];
    const { messages, far } = found;
    const isNone = messages.length === 0;
    if (messages.length < unreadMax && !(isNone && far.length > 0)) return messages;
    const first = isNone ? this.#firstOf(found) : this.#read(unreadMaxFar).then(firstOf);
    first.then(
      (message) => this.begin(message),
      (error: unknown) => this.#core.device.troubles.storage(`unread ${this.#channel}`, error),
    );
    return [];
  }

  /**
   * What comes where nobody looks begins below a line, unless there is one that nobody has come to yet.
   * @param isAtEnd false for what somebody wrote while they were cut off, which stands further up.
   */
  came(message: StoredMessage, isAtEnd: boolean): void {
    const isSeen = isAtEnd && this.#core.device.platform.page.active.get();
    if (isSeen || !this.#isNews(message)) return;
    const first = this.#first;
    if (first === undefined || this.#isRead(first) || compareStamps(message, first) < 0)
      this.begin(message);
  }

  begin(first: StoredMessage | undefined, key = first && keyOfId(first.id)): void {
    this.#first = first;
    this.key.set(key);
  }

  /** What that entry said is gone. True if the line stood at it, and is to be found anew. */
  forget(replica: ReplicaId, seq: number): boolean {
    const id = this.#first?.id;
    if (id?.replica !== replica || id.seq !== seq) return false;
    this.begin(undefined);
    return true;
  }

  /** The first one, if that is its key, wherever it stands. */
  message(key: string): StoredMessage | undefined {
    return key === this.key.get() ? this.#first : undefined;
  }

  /** Somebody has looked at the message. True if that is news to its author. */
  read(message: StoredMessage): boolean {
    if (this.#isMine(message)) return false;
    const from = this.#reading.flag();
    const key = orderKey(message);
    const isReached = from !== undefined && (from === this.#flagFound ? key >= from : key === from);
    if (isReached && !this.#isFlagDone) {
      this.#setFlag(undefined).catch((error: unknown) =>
        this.#core.device.troubles.writing(`unread ${this.#channel}`, error),
      );
    }
    return !covers(this.#reading.mark(), message.id.replica, message.id.seq);
  }

  /** Somebody wants nothing to be unread. Resolves with the mark that covers all that others wrote here. */
  async readAll(): Promise<VersionVector> {
    const core = this.#core;
    const counts = await core.device.models.channel(core.tag, this.#channel);
    if (this.#reading.flag() !== undefined) await this.#setFlag(undefined);
    this.begin(undefined);
    const own = core.ownReplicas();
    const others = [...(counts?.authors ?? [])].filter(([replica]) => !own.has(replica));
    // None is listed of somebody whose newest messages have all disappeared.
    const applied = core.vector.get();
    return new Map(others.map(([log, { seqs }]) => [log, seqs.at(-1) ?? seqOf(applied, log)]));
  }

  async mark(key: string, message: StoredMessage): Promise<void> {
    this.begin(message, key);
    await this.#setFlag(orderKey(message));
  }

  #read(countMax: number): Promise<UnreadHere | undefined> {
    const { mark, flag } = this.#reading;
    const looking = { countMax, from: flag() };
    return unreadMessages(this.#core, this.#channel, mark(), looking);
  }

  /** Of those that came late from long ago. */
  async #firstOf({ far, since }: UnreadHere): Promise<StoredMessage | undefined> {
    const { farMessages } = await import("./far-messages.ts");
    return firstOf(await farMessages(this.#core, this.#channel, far, since));
  }

  #isMine({ id }: StoredMessage): boolean {
    return this.#core.memberOf(id.replica) === this.#core.me;
  }

  /** As it is counted: nothing from before this person came, or that they have read elsewhere. */
  #isNews(message: StoredMessage): boolean {
    const me =
      this.#core.preview?.outline ?? this.#core.membership.get().members.get(this.#core.me);
    if (me === undefined || compareStamps(message, me.since) < 0) return false;
    return !this.#isMine(message) && !this.#isRead(message);
  }

  #isRead({ id }: StoredMessage): boolean {
    const { mark, flag } = this.#reading;
    return flag() === undefined && covers(mark(), id.replica, id.seq);
  }

  #setFlag(from: OrderKey | undefined): Promise<void> {
    this.#isFlagDone = true;
    return this.#reading.setFlag(from);
  }
}

const firstOf = (
  found: { readonly messages: readonly StoredMessage[] } | undefined,
): StoredMessage | undefined => found?.messages[0];
