/** A live view of a thread: a message with all its direct and indirect replies in the channel. */
import { compareStamps, keyOfId, type OpId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Message, type OpenThread, stampOfName } from "./api.ts";
import { messagesOf } from "./channel-loader.ts";
import { ChannelAmendments } from "../messages/channel-amendments.ts";
import type { Read } from "../messages/channel-reads.ts";
import { MessageViews, nameOfStamp, rowOf } from "../messages/message-views.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { type SpaceCore, partsEveryMs } from "../../engine/core/space-core.ts";
import { ThreadSearch } from "./thread-search.ts";
import { type ReadServices, ThreadReads } from "../unread/thread-reads.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";

export class LiveThread implements OpenThread {
  readonly messages: Observable<readonly Message[]>;
  readonly isCut = new Cell(false);
  readonly #amendments: ChannelAmendments;
  readonly #search: ThreadSearch;
  readonly #reads: ThreadReads | undefined;
  /** The thread's messages, in channel order. */
  readonly #held = new Cell<readonly StoredMessage[]>([]);
  /** The names (references that are the same on every device) of the thread's messages. */
  readonly #names = new Set<string>();
  /** Covers every message that the thread has ever held. */
  readonly #namesByKey = new Map<string, string>();
  readonly #readSoon: CoalescedTask;
  readonly #unsubscribe: () => void;
  /** Entries that were applied before the first read finished. */
  #early: ReadyEntry[] | undefined = [];

  /**
   * Returns undefined if neither the message nor a reply to it is stored.
   * @param message the message's stable name.
   * @param hidden names of messages that are about to be deleted.
   * @param reading without it, `markRead` does nothing.
   */
  static async open(
    core: SpaceCore,
    channel: DocumentId,
    message: string,
    hidden: Observable<ReadonlySet<string>>,
    reading?: ReadServices,
  ): Promise<LiveThread | undefined> {
    const opened = stampOfName(message);
    if (opened === undefined) return undefined;
    await core.ready;
    // The thread is read from the database, and the opened message may not be stored yet.
    await core.untilSeen();
    const thread = new LiveThread(core, channel, opened, hidden, reading);
    let isHere = false;
    try {
      isHere = await thread.#amendments.reads.run((read) => thread.#read(read));
      return isHere ? thread : undefined;
    } finally {
      if (!isHere) thread.close();
    }
  }

  private constructor(
    core: SpaceCore,
    channel: DocumentId,
    opened: Stamp,
    hidden: Observable<ReadonlySet<string>>,
    reading: ReadServices | undefined,
  ) {
    this.#reads = reading && new ThreadReads(reading, channel);
    this.#amendments = new ChannelAmendments(core, channel);
    this.#search = new ThreadSearch(core, channel, this.#amendments, opened);
    const views = new MessageViews(core, this.#amendments, hidden);
    this.messages = derived(
      [this.#held, core.membership, core.registersVersion, this.#amendments.version, hidden],
      (held) => views.standing(held.map((stored) => views.of(rowOf(stored)))),
    );
    let isOpen = true;
    const readAgain = () => {
      if (!isOpen) return;
      const { troubles } = core.device;
      this.#readAgain().catch((error: unknown) => troubles.storage(`channel ${channel}`, error));
    };
    this.#readSoon = core.device.scheduler.coalesce(partsEveryMs, readAgain);
    const undo = [
      () => (isOpen = false),
      core.onApplied.on((entries) => {
        const ours = entries.filter(({ document }) => document === channel);
        if (this.#early === undefined) this.#applied(ours);
        else this.#early.push(...ours);
      }),
      core.onErased.on((entry) => this.#removeEntry(entry)),
      // The logs are being applied again from the start. `#names` stays, so the messages return.
      core.onAnew.on(() => {
        this.#early &&= [];
        this.#held.set([]);
        this.#amendments.beginAnew();
      }),
      core.onMissed.on(readAgain),
      core.onFilled.on((document) => {
        if (document === channel) this.#readSoon.request();
      }),
    ];
    this.#unsubscribe = () => undo.forEach((each) => each());
  }

  nameOf(key: string): string | undefined {
    return this.#namesByKey.get(key);
  }

  markRead(key: string): void {
    const stored = this.#held.get().find(({ id }) => keyOfId(id) === key);
    const name = this.nameOf(key);
    if (stored !== undefined && name !== undefined) this.#reads?.saw(name, stored.id);
  }

  close(): void {
    this.#unsubscribe();
  }

  #removeEntry({ replica, seq }: Pick<OpId, "replica" | "seq">): void {
    const remains = (id: Pick<OpId, "replica" | "seq">) => id.replica !== replica || id.seq !== seq;
    this.#held.set(this.#held.get().filter(({ id }) => remains(id)));
    this.#early = this.#early?.filter(remains);
    this.#amendments.remove(replica, seq);
  }

  /** Reloads the thread. Any message may have disappeared since, including the opened one. */
  async #readAgain(): Promise<void> {
    // No messages need to be passed: `#amendments` already tracks all of them by name.
    for (const { id } of await this.#amendments.vanished([])) this.#removeEntry(id);
    // This includes messages beyond the search limits that arrived while the thread was open.
    await this.#amendments.readScattered(this.#held.get());
    await this.#amendments.reads.run((read) => this.#read(read));
  }

  /** Returns false if none of the thread is stored, unless the logs are being reapplied. */
  async #read(read: Read): Promise<boolean> {
    const up = await this.#search.up();
    for (const stamp of up.way) this.#names.add(nameOfStamp(stamp));
    const down = await this.#search.down(up.way, this.#names);
    this.#take([...up.messages, ...down.messages].filter(read.stands).sort(compareStamps));
    this.isCut.set(up.isCut || down.isCut);
    const early = this.#early ?? [];
    this.#early = undefined;
    this.#applied(early);
    return read.isVoid || this.#held.get().length > 0;
  }

  #applied(entries: readonly ReadyEntry[]): void {
    for (const entry of entries) this.#amendments.addEntry(entry);
    const taken = this.#take(entries.flatMap((entry) => [...messagesOf(entry)]));
    // The presumed root may have just arrived and turned out to be a reply itself.
    const above = taken.flatMap((message) => this.#search.above(message) ?? []);
    if (above.some((stamp) => !this.#names.has(nameOfStamp(stamp)))) this.#readSoon.request();
  }

  /**
   * Adds the messages that belong to the thread, and returns the new ones.
   * @param messages ordered so that replies follow their parents.
   */
  #take(messages: readonly StoredMessage[]): readonly StoredMessage[] {
    const keys = new Set(this.#held.get().map(({ id }) => keyOfId(id)));
    const taken: StoredMessage[] = [];
    for (const message of messages) {
      const stamp = this.#amendments.stampOf(message);
      const ties = [stamp, this.#amendments.of(message).answers];
      const belongs = ties.some((each) => each && this.#names.has(nameOfStamp(each)));
      if (!belongs || keys.has(keyOfId(message.id))) continue;
      keys.add(keyOfId(message.id));
      this.#names.add(nameOfStamp(stamp));
      this.#namesByKey.set(keyOfId(message.id), nameOfStamp(stamp));
      this.#amendments.know(message);
      taken.push(message);
    }
    if (taken.length > 0) this.#held.set([...this.#held.get(), ...taken].sort(compareStamps));
    return taken;
  }
}
