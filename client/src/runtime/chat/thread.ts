/**
 * A message with all that answers it, and answers the answers, wherever in the channel they stand. An answer
 * always comes later than what it answers, so going through the channel once finds them.
 */
import { orderKey } from "@skein/shared/chat/order-key.ts";
import {
  compareStamps,
  type Delivered,
  keyOfId,
  type OpId,
  type Stamp,
} from "@skein/shared/crdt/crdt.ts";
import type { Amendment } from "@skein/shared/crdt/op/amendment.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Message, OpenThread } from "../api/chat.ts";
import { messagesOf } from "./channel.ts";
import { ChannelAmendments } from "./channel-amendments.ts";
import type { Read } from "./channel-reads.ts";
import type { WindowRow } from "./channel-window.ts";
import { MessageViews, nameOfStamp, stampOfName } from "./message-views.ts";
import { Cell, derived, type Observable, Soon } from "../observable.ts";
import { partsEveryMs, type SpaceCore } from "../spaces/space-core.ts";

const readAtOnce = 1_000;
/** Reactions and the like that are gone through for answers: a fifth of a second. */
const lookedThroughMax = 30_000;
const messagesMax = 500;

export class LiveThread implements OpenThread {
  readonly messages: Observable<readonly Message[]>;
  readonly isCut = new Cell(false);
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  readonly #amendments: ChannelAmendments;
  readonly #rows = new Cell<readonly WindowRow[]>([]);
  /** As answers name them. */
  readonly #names = new Set<string>();
  readonly #undo: () => void;
  /** What was applied before all was read. */
  #early: ReadyEntry[] | undefined = [];

  /**
   * Undefined if the message is not here.
   * @param message as `reach` takes it.
   * @param hidden names of messages that are about to be deleted.
   */
  static async open(
    core: SpaceCore,
    channel: DocumentId,
    message: string,
    hidden: Observable<ReadonlySet<string>>,
  ): Promise<LiveThread | undefined> {
    await core.ready;
    // It is read from the disk, and may be opened by a message that is still on its way there.
    await core.untilSeen();
    const thread = new LiveThread(core, channel, message, hidden);
    if (await thread.#begin(message)) return thread;
    thread.close();
    return undefined;
  }

  private constructor(
    core: SpaceCore,
    channel: DocumentId,
    message: string,
    hidden: Observable<ReadonlySet<string>>,
  ) {
    this.#core = core;
    this.#channel = channel;
    this.#amendments = new ChannelAmendments(core, channel);
    const views = new MessageViews(core, this.#amendments, hidden);
    this.messages = derived(
      [this.#rows, core.membership, core.registersVersion, this.#amendments.version, hidden],
      (rows) => views.standing(rows.map((row) => views.of(row))),
    );
    let isOpen = true;
    const readAgain = () => {
      if (!isOpen) return;
      const { troubles } = core.device;
      this.#beginAgain(message).catch((error: unknown) =>
        troubles.storage(`channel ${channel}`, error),
      );
    };
    const afterParts = new Soon(readAgain, (run) => setTimeout(run, partsEveryMs));
    const undo = [
      () => (isOpen = false),
      core.onApplied.on((entries) => {
        const ours = entries.filter(({ document }) => document === channel);
        if (this.#early === undefined) this.#applied(ours);
        else this.#early.push(...ours);
      }),
      core.onHollow.on((entry) => this.#gone(entry)),
      // Their names stay, and so they come again.
      core.onAnew.on(() => {
        this.#early &&= [];
        this.#rows.set([]);
        this.#amendments.beginAnew();
      }),
      core.onMissed.on(readAgain),
      core.onFilled.on((document) => {
        if (document === channel) afterParts.ask();
      }),
    ];
    this.#undo = () => undo.forEach((each) => each());
  }

  nameOf(key: string): string | undefined {
    const stored = this.#rows.get().find((row) => row.key === key)?.stored;
    return stored && nameOfStamp(this.#amendments.stampOf(stored));
  }

  close(): void {
    this.#undo();
  }

  #gone({ replica, seq }: Pick<OpId, "replica" | "seq">): void {
    const isGone = ({ stored }: WindowRow) =>
      stored?.id.replica === replica && stored.id.seq === seq;
    this.#rows.set(this.#rows.get().filter((row) => !isGone(row)));
    this.#early = this.#early?.filter((entry) => entry.replica !== replica || entry.seq !== seq);
    this.#amendments.remove(replica, seq);
  }

  /** Any of its messages may have disappeared since, also the one by which it was opened. */
  async #beginAgain(opened: string): Promise<void> {
    // All of its messages are known by name.
    for (const { id } of await this.#amendments.vanished([])) this.#gone(id);
    const known = this.#rows.get().flatMap(({ key }) => this.nameOf(key) ?? []);
    for (const message of [...known, opened]) if (await this.#begin(message)) return;
  }

  /** False if nothing of it is here, or about to come again. */
  #begin(message: string): Promise<boolean> {
    return this.#amendments.reads.run((read) => this.#read(message, read));
  }

  async #read(message: string, read: Read): Promise<boolean> {
    const first = await this.#firstOf(message);
    if (first === undefined) return false;
    await this.#take(first, read);
    const { models } = this.#core.device;
    // What it answers has disappeared, or is still to come, and others answer that too.
    const above = this.#above(first);
    if (above !== undefined) this.#names.add(nameOfStamp(above));
    let after: number | Delivered<Amendment> = (above ?? first).lamport + 1;
    let looked = 0;
    for (let isDone = false; !isDone;) {
      const page = await models.amendmentsAfter(this.#core.tag, this.#channel, after, readAtOnce);
      for (const { id, lamport, op } of page) {
        if (op.kind !== "answer" || !this.#names.has(nameOfStamp(op.message))) continue;
        const key = orderKey({ id: { ...id, index: id.index - 1 }, lamport });
        const answer = await models.message(this.#core.tag, this.#channel, key);
        if (answer !== undefined) await this.#take(answer, read);
      }
      looked += page.length;
      after = page.at(-1) ?? after;
      const isLong = looked >= lookedThroughMax || this.#names.size >= messagesMax;
      isDone = page.length < readAtOnce || isLong;
      if (isLong && page.length === readAtOnce) this.isCut.set(true);
    }
    const early = this.#early ?? [];
    this.#early = undefined;
    this.#applied(early);
    return read.isVoid || this.#rows.get().length > 0;
  }

  /** What it answers. Somebody may claim to answer what came later: that is not followed. */
  #above(message: StoredMessage): Stamp | undefined {
    const above = this.#amendments.of(message).answers;
    return above !== undefined && above.lamport < message.lamport ? above : undefined;
  }

  /** Where it all began, as far as that is here. */
  async #firstOf(name: string): Promise<StoredMessage | undefined> {
    const stamp = stampOfName(name);
    let first = stamp && (await this.#amendments.find(stamp));
    while (first !== undefined) {
      await this.#amendments.read([first]);
      const above = this.#above(first);
      const next: StoredMessage | undefined = above && (await this.#amendments.find(above));
      if (next === undefined) return first;
      first = next;
    }
    return undefined;
  }

  async #take(message: StoredMessage, read: Read): Promise<void> {
    await this.#amendments.read([message]);
    if (read.stands(message)) this.#add(message);
    // What answers it belongs here all the same.
    else this.#names.add(nameOfStamp(this.#amendments.stampOf(message)));
  }

  #add(stored: StoredMessage): void {
    const name = nameOfStamp(this.#amendments.stampOf(stored));
    if (this.#rows.get().some(({ key }) => key === keyOfId(stored.id))) return;
    this.#names.add(name);
    this.#amendments.know(stored);
    const { text, timeMs } = stored;
    const rows = [...this.#rows.get(), { key: keyOfId(stored.id), stored, text, timeMs }];
    const stampOf = ({ stored: of }: WindowRow) => of ?? stored;
    this.#rows.set(rows.sort((a, b) => compareStamps(stampOf(a), stampOf(b))));
  }

  #applied(entries: readonly ReadyEntry[]): void {
    for (const entry of entries) {
      this.#amendments.addEntry(entry);
      for (const message of messagesOf(entry)) {
        const stamps = [this.#amendments.stampOf(message), this.#amendments.of(message).answers];
        if (stamps.some((stamp) => stamp && this.#names.has(nameOfStamp(stamp))))
          this.#add(message);
      }
    }
  }
}
