/**
 * Caches what a tab needs besides the messages that it shows: their amendments (edits, deletions,
 * reactions, pins), files and replies, and the parent messages that they quote, wherever those are
 * in the channel. It is read from the database by the messages' Lamport times, and updated as
 * entries are applied.
 */
import { isAmendment, understandAmendment } from "@skein/shared/chat/amendment.ts";
import {
  fileKind,
  type FileOperation,
  fileOf,
  filesMax,
  keyOfMessage,
  type PlacedFile,
} from "@skein/shared/chat/file.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { covers } from "@skein/shared/clock/version-vector.ts";
import { compareStamps, type Delivered, keyOfId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import {
  AmendedMessage,
  amendedAt,
  type Amendment,
  type Authors,
  pinnedIn,
  signedId,
} from "@skein/shared/crdt/op/amendment.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import { replyRowOf, type ReplyRow } from "@skein/shared/read-models/reply-rows.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { findMessage } from "./find-message.ts";
import { ChannelReads, keyOfEntry } from "./channel-reads.ts";
import { isErasedMessage } from "./erased-message.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/**
 * Resolves the authors of operations. A forked log's branches belong to the log's owner. Someone
 * whose membership turns out to be void is still an author: their messages remain, and so do their
 * edits and deletions.
 * @param channel needed to read messages' texts, which depend on the channel's restrictions.
 */
export const authorsIn = (core: SpaceCore, channel?: DocumentId): Authors => ({
  memberOf: (log) => {
    const signer = core.signerOf(log);
    return core.memberOf(signer) ?? core.membership.get().strangers.get(signer);
  },
  signerOf: (log) => core.signerOf(log),
  personOf: (member) => core.personOf(member),
  isByOwner: (operation) => {
    core.preview?.miss();
    return core.rules.isByOwner(operation);
  },
  isRefused: (operation) => channel !== undefined && core.rules.isRefused(channel, operation),
});

/**
 * A message's *name*: the map key made from its stamp (id and Lamport time) as amendments refer to
 * it.
 */
const nameOfStamp = (stamp: Stamp): string => orderKey(stamp);

/**
 * Each pin costs a database read, and any member can pin any number of messages, even ones that do
 * not exist.
 */
export const pinsShownMax = 500;

/** Messages this close in Lamport time are read as one range, including everything between them. */
const rangeGapMax = 50;

export class ChannelAmendments {
  /** Incremented on every change. */
  readonly version = new Cell(0);
  /**
   * Tracks reads in progress. Other reads of the same channel also run through this, so that
   * `remove` and `beginAnew` invalidate them: their `stands` filter then rejects the stale rows.
   */
  readonly reads = new ChannelReads();
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  /** Amendments by their target's Lamport time, then by their own id. */
  readonly #byTime = new Map<number, Map<string, Delivered<Amendment>>>();
  /** Files by the id of their message. */
  readonly #files = new Map<string, MessageFiles>();
  /** Replies by the name of their parent message. */
  readonly #replies = new Map<string, MessageReplies>();
  readonly #pins = new Map<string, Delivered<Amendment>>();
  readonly #authors: Authors;
  #folded: FoldedPins | undefined;
  /**
   * Messages that were looked up by name. The value is undefined if the message is not on this
   * device.
   */
  readonly #named = new Map<string, Message | undefined>();
  /** Names whose first lookup is in progress. */
  readonly #awaited = new Set<string>();
  /** Entries that are here without their content, as `replica:seq`. */
  readonly #erased = new Set<string>();

  constructor(core: SpaceCore, channel: DocumentId) {
    this.#core = core;
    this.#authors = authorsIn(core, channel);
    this.#channel = channel;
  }

  /** The pinned messages, newest pin first, at most `pinsShownMax`. */
  get pinned(): readonly Stamp[] {
    return this.#foldPins().pinned;
  }

  isPinned(message: Message): boolean {
    if (this.#pins.size === 0) return false;
    return this.#foldPins().names.has(nameOfStamp(this.stampOf(message)));
  }

  /**
   * The user's last pin or unpin of the message, if an announcement-only channel refused it and it
   * would have changed something.
   */
  refusedPin(message: Message): "pin" | "unpin" | undefined {
    if (this.#pins.size === 0) return undefined;
    const kind = this.#foldPins().refused.get(nameOfStamp(this.stampOf(message)));
    return (kind === "pin") === this.isPinned(message) ? undefined : kind;
  }

  isRefused(message: Stamp): boolean {
    return this.#core.rules.isRefused(this.#channel, message);
  }

  /** The stamp by which amendments refer to a message. */
  stampOf({ id, lamport }: Stamp): Stamp {
    return { id: signedId(this.#authors, id), lamport };
  }

  of(message: Message): AmendedMessage {
    const amendments = this.#byTime.get(message.lamport)?.values() ?? [];
    return new AmendedMessage(message, [...amendments], this.#authors);
  }

  /** The number of replies to a loaded message, anywhere in the channel. */
  answersTo(message: Stamp): number {
    const replies = this.#replies.get(nameOfStamp(this.stampOf(message)))?.replies.values() ?? [];
    return [...replies].filter((reply) => !this.isRefused(reply)).length;
  }

  /** A message's files in order. Returns the same array on every call. */
  filesOf(message: Stamp): readonly FileOperation[] {
    return this.#files.get(keyOfId(message.id))?.files ?? noFiles;
  }

  /** Adds the files of applied entries, or of own entries as soon as they are committed. */
  addFiles(placed: readonly PlacedFile[]): void {
    for (const [key, all] of Map.groupBy(placed, keyOfMessage)) {
      const [first] = all;
      if (first === undefined || this.#files.has(key)) continue;
      // Files beyond the limit are ignored.
      const files = all.slice(0, filesMax).map(({ file }) => file);
      this.#files.set(key, { lamport: first.lamport, files });
    }
    if (placed.length > 0) this.#changed();
  }

  /** Returns a message that `readNamed` has loaded. */
  named(stamp: Stamp): Message | undefined {
    return this.#named.get(nameOfStamp(stamp));
  }

  /** Whether the lookup of this message is still in progress. */
  isAwaited(stamp: Stamp): boolean {
    return this.#awaited.has(nameOfStamp(stamp));
  }

  /** Whether a message that is not on this device never will be: it was cancelled or erased. */
  isErased({ id }: Stamp): boolean {
    return this.#erased.has(keyOfEntry(id));
  }

  /** Caches a message that the view has already loaded, so that quoting it needs no read. */
  know(message: Message): void {
    this.#named.set(nameOfStamp(this.stampOf(message)), message);
  }

  /** Called for a newly applied message, whose pin may have arrived first. */
  came(message: Message): void {
    if (!this.isPinned(message)) return;
    this.know(message);
    this.#changed();
  }

  /**
   * Adds the amendments of applied entries, or of own entries as soon as they are committed.
   * Returns false if none is new.
   */
  add(amendments: readonly Delivered<Amendment>[]): boolean {
    const pins = this.#pins.size;
    let isChanged = false;
    for (const amendment of amendments) {
      const { kind } = amendment.op;
      const isPin = kind === "pin" || kind === "unpin";
      const at = amendedAt(amendment);
      const held: Map<string, Delivered<Amendment>> = isPin
        ? this.#pins
        : (this.#byTime.get(at) ?? new Map<string, Delivered<Amendment>>());
      if (!isPin) this.#byTime.set(at, held);
      const name = keyOfId(amendment.id);
      if (held.has(name)) continue;
      held.set(name, amendment);
      isChanged = true;
    }
    this.#addReplies(amendments.flatMap((amendment) => replyRowOf(amendment) ?? []));
    if (!isChanged) return false;
    if (this.#pins.size !== pins) this.#folded = undefined;
    this.#changed();
    return true;
  }

  /** Adds the files and amendments of an applied entry. */
  addEntry({ replica, seq, lamport, operations }: ReadyEntry): void {
    this.addFiles(
      operations.flatMap((operation, index) => {
        const file = operation.kind === fileKind ? fileOf(operation) : undefined;
        return file === undefined ? [] : [{ id: { replica, seq, index }, lamport, file }];
      }),
    );
    this.add(
      operations.flatMap((operation, index) => {
        if (!isAmendment(operation.kind)) return [];
        const understood = understandAmendment(operation);
        if (understood.kind !== "known") return [];
        return [{ id: { replica, seq, index }, lamport, op: understood.op }];
      }),
    );
  }

  /** Loads the amendments and parents of `messages`, which must be consecutive in the channel. */
  async read(messages: readonly Message[]): Promise<void> {
    const [first, last] = [messages[0], messages.at(-1)];
    if (first === undefined || last === undefined) return;
    await this.reads.run(async ({ stands }) => {
      await this.#readTimes(first.lamport, last.lamport);
      await this.readNamed(this.#quotedBy(messages), messages.filter(stands));
    });
  }

  /**
   * Like `read`, but also refreshes the messages that were loaded by name, in case notifications
   * were missed.
   */
  async readAgain(messages: readonly Message[]): Promise<void> {
    const [first = 0, last = -1] = [messages[0]?.lamport, messages.at(-1)?.lamport];
    const named = [...this.#named.values()].flatMap((message) => message ?? []);
    const outside = named.filter(({ lamport }) => lamport < first || lamport > last);
    await Promise.all([this.read(messages), this.readScattered(outside)]);
  }

  /** Loads the amendments of messages anywhere in the channel, but not their parents. */
  async readScattered(messages: readonly Stamp[]): Promise<void> {
    const spans: { readonly first: number; last: number }[] = [];
    for (const time of messages.map(({ lamport }) => lamport).sort((a, b) => a - b)) {
      const span = spans.at(-1);
      if (span !== undefined && time - span.last <= rangeGapMax) span.last = time;
      else spans.push({ first: time, last: time });
    }
    await Promise.all(spans.map(({ first, last }) => this.#readTimes(first, last)));
  }

  /**
   * Returns the disappearing messages, among `shown` and those loaded by name, that were erased
   * without a notification. A snapshot contains neither them nor their deletion.
   */
  async vanished(shown: readonly Message[]): Promise<readonly Message[]> {
    const applied = this.#core.vector.get();
    const disappearing = [...shown, ...this.#named.values()]
      .flatMap((message) => message ?? [])
      .filter(
        (message) =>
          covers(applied, message.id.replica, message.id.seq) &&
          this.of(message).expiry !== undefined,
      );
    const found = await Promise.all(
      disappearing.map((message) => this.find(this.stampOf(message))),
    );
    return disappearing.filter((_, at) => found[at] === undefined);
  }

  /**
   * Evicts everything except the data for `shown`, their parents, pinned messages and `needed`.
   * @param shown must be consecutive in the channel.
   */
  keep(shown: readonly Message[], needed: readonly Stamp[]): void {
    const stamps = [...this.#quotedBy(shown), ...this.pinned, ...needed];
    const kept = new Set(stamps.map(nameOfStamp));
    const entries = new Set(stamps.map(({ id }) => keyOfEntry(id)));
    for (const entry of this.#erased) if (!entries.has(entry)) this.#erased.delete(entry);
    for (const name of this.#named.keys()) if (!kept.has(name)) this.#named.delete(name);
    const [first = 0, last = Infinity] = [shown[0]?.lamport, shown.at(-1)?.lamport];
    const named = new Set([...this.#named.values()].map((message) => message?.lamport));
    const isOutside = (time: number) => (time < first || time > last) && !named.has(time);
    for (const time of this.#byTime.keys()) if (isOutside(time)) this.#byTime.delete(time);
    for (const held of [this.#files, this.#replies]) {
      for (const [key, { lamport }] of held) if (isOutside(lamport)) held.delete(key);
    }
  }

  /** Loads the pins, but not the pinned messages. */
  readPins(): Promise<void> {
    const { queries } = this.#core.device;
    return this.reads.run(async ({ stands }) => {
      this.add((await queries.pins(this.#core.tag, this.#channel)).filter(stands));
    });
  }

  /** The pinned messages that have not been looked up yet. */
  get unsoughtPins(): readonly Stamp[] {
    return this.pinned.filter((stamp) => !this.#named.has(nameOfStamp(stamp)));
  }

  /**
   * Loads messages anywhere in the channel, at two transactions each. Messages that were not found
   * earlier are looked up again. One that `named` does not return afterwards may be about to be
   * reapplied (`Read.isVoid`).
   * @param loaded messages whose amendments are already loaded. They are not read again, unless
   * their log has forked.
   */
  async readNamed(stamps: readonly Stamp[], loaded: readonly Message[] = []): Promise<void> {
    const missing = stamps.filter((stamp) => this.named(stamp) === undefined);
    const sought = new Map(missing.map((stamp) => [nameOfStamp(stamp), stamp]));
    // Search backwards, because most replies are to recent messages.
    for (const message of loaded.toReversed()) {
      if (sought.size === 0) break;
      const stamp = this.stampOf(message);
      // In a forked log two messages can share a name. Let `find` choose, so that the result does
      // not depend on the scroll position.
      if (this.#core.logsOf(stamp.id.replica).length > 1) continue;
      if (sought.delete(nameOfStamp(stamp))) this.know(message);
    }
    const awaited = [...sought.keys()].filter((name) => !this.#named.has(name));
    for (const name of awaited) this.#awaited.add(name);
    try {
      await Promise.all([...sought.values()].map((stamp) => this.#readByName(stamp)));
    } finally {
      for (const name of awaited) this.#awaited.delete(name);
      const isFound = missing.some((stamp) => this.named(stamp) ?? this.isErased(stamp));
      if (isFound || awaited.length > 0) this.#changed();
    }
  }

  /** Removes the content of an entry that was cancelled or erased. */
  remove(replica: ReplicaId, seq: number): void {
    const isOf = ({ id }: Stamp) => id.replica === replica && id.seq === seq;
    const isNameOf = (name: string) => name.startsWith(`${replica}:${seq}:`);
    this.reads.remove({ replica, seq });
    this.#erased.add(keyOfEntry({ replica, seq }));
    for (const name of this.#files.keys()) if (isNameOf(name)) this.#files.delete(name);
    for (const { replies } of this.#replies.values()) {
      for (const name of replies.keys()) if (isNameOf(name)) replies.delete(name);
    }
    for (const held of [this.#pins, ...this.#byTime.values()]) {
      for (const [name, amendment] of held) if (isOf(amendment)) held.delete(name);
    }
    for (const [name, message] of this.#named)
      if (message && isOf(message)) this.#named.delete(name);
    this.#folded = undefined;
    this.#changed();
  }

  /** Clears the cache because the logs are being reapplied, which fills it again. */
  beginAnew(): void {
    this.reads.beginAnew();
    this.#byTime.clear();
    this.#files.clear();
    this.#replies.clear();
    this.#pins.clear();
    this.#named.clear();
    this.#erased.clear();
    this.#folded = undefined;
    this.#changed();
  }

  /** Reads a message from the database. In a forked log, it may be stored under a branch's id. */
  find(stamp: Stamp): Promise<Message | undefined> {
    return findMessage(this.#core, this.#core.device.queries, this.#channel, stamp);
  }

  #quotedBy(messages: readonly Message[]): Stamp[] {
    return messages.flatMap((message) => this.of(message).answers ?? []);
  }

  #readByName(stamp: Stamp): Promise<void> {
    return this.reads.run(async ({ stands }) => {
      const message = await this.find(stamp);
      if (message !== undefined) await this.#readTimes(message.lamport, message.lamport);
      // Only a quote shows the difference.
      const isErased =
        !message &&
        this.#replies.has(nameOfStamp(stamp)) &&
        (await isErasedMessage(this.#core, this.#channel, stamp));
      if (!stands(message ?? stamp)) return;
      if (isErased) this.#erased.add(keyOfEntry(stamp.id));
      // The message may have been applied during the read.
      this.#named.set(nameOfStamp(stamp), message ?? this.named(stamp));
    });
  }

  #readTimes(first: number, last: number): Promise<void> {
    const { device, tag } = this.#core;
    return this.reads.run(async ({ stands }) => {
      const beside = await device.queries.besideMessages(tag, this.#channel, first, last);
      this.add(beside.amendments.filter(stands));
      this.#addReplies(beside.answers.filter(stands));
      this.addFiles(beside.files.filter(stands));
    });
  }

  #addReplies(answers: readonly ReplyRow[]): void {
    let isChanged = false;
    for (const { id, lamport, answered } of answers) {
      const name = nameOfStamp(answered);
      const held = this.#replies.get(name) ?? { lamport: answered.lamport, replies: new Map() };
      isChanged ||= !held.replies.has(keyOfId(id));
      held.replies.set(keyOfId(id), { id, lamport });
      this.#replies.set(name, held);
    }
    if (isChanged) this.#changed();
  }

  #foldPins(): FoldedPins {
    const { rules, membership, me } = this.#core;
    const [version, members] = [rules.version.get(), membership.get()];
    if (this.#folded?.version === version && this.#folded.members === members) return this.#folded;
    const all = [...this.#pins.values()].sort(compareStamps);
    const pinned = pinnedIn(all.filter((each) => !this.isRefused(each)));
    const refused = new Map<string, "pin" | "unpin">();
    for (const each of all) {
      const { op } = each;
      if (op.kind !== "pin" && op.kind !== "unpin") continue;
      if (!this.isRefused(each)) refused.delete(nameOfStamp(op.message));
      else if (this.#authors.memberOf(each.id.replica) === me)
        refused.set(nameOfStamp(op.message), op.kind);
    }
    const names = new Set(pinned.map(nameOfStamp));
    this.#folded = { version, members, pinned: pinned.slice(0, pinsShownMax), names, refused };
    return this.#folded;
  }

  #changed(): void {
    this.version.set(this.version.get() + 1);
  }
}

interface FoldedPins {
  /** The channel rules and the membership that it was computed from. */
  readonly version: number;
  readonly members: unknown;
  readonly pinned: readonly Stamp[];
  readonly names: ReadonlySet<string>;
  readonly refused: ReadonlyMap<string, "pin" | "unpin">;
}

interface MessageFiles {
  readonly lamport: number;
  readonly files: readonly FileOperation[];
}

interface MessageReplies {
  readonly lamport: number;
  readonly replies: Map<string, Stamp>;
}

const noFiles: readonly FileOperation[] = [];
