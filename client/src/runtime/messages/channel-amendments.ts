/**
 * What became of the messages that a tab shows: edits, deletions, reactions, pins, and the messages that
 * others answer, wherever in the channel those stand. Read from the database by the time of the messages,
 * and kept up with what is applied.
 */
import { isAmendment, understandAmendment } from "@skein/shared/chat/amendment.ts";
import {
  fileKind,
  type FileOperation,
  fileOf,
  filesMax,
  type PlacedFile,
} from "@skein/shared/chat/file.ts";
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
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
import { answerIn, type AnswerRow } from "@skein/shared/device/answer-rows.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { ChannelReads } from "./channel-reads.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

/**
 * Branches of a log are whose the log is. Who turns out to have been no member is an author all the same: what they
 * said stays, and so does that they edited or deleted it.
 * @param channel needed to read messages' texts, which depend on the channel's restrictions.
 */
export const authorsIn = (core: SpaceCore, channel?: DocumentId): Authors => ({
  memberOf: (log) => {
    const signer = core.signerOf(log);
    return core.memberOf(signer) ?? core.membership.get().strangers.get(signer);
  },
  signerOf: (log) => core.signerOf(log),
  isByOwner: (operation) => {
    core.preview?.miss();
    return core.rules.isByOwner(operation);
  },
  isRefused: (operation) => channel !== undefined && core.rules.isRefused(channel, operation),
});

/** Where a message is, as amendments name it. */
const nameOfStamp = (stamp: Stamp): string => orderKey(stamp);

/** Each is read from the database, and anybody can pin any number of messages, also such as never were. */
export const pinsShownMax = 500;

/** What became of messages so close in Lamport time is read in one range, with all that lies between. */
const nearTimes = 50;

export class ChannelAmendments {
  /** Counts changes. */
  readonly version = new Cell(0);
  /** Whoever reads more of the same channel runs that here too: they hear of `remove` and `beginAnew`. */
  readonly reads = new ChannelReads();
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  /** By the Lamport time of the message that is meant, then by their own names. */
  readonly #byTime = new Map<number, Map<string, Delivered<Amendment>>>();
  /** By the message that has them; with its Lamport time. */
  readonly #files = new Map<string, MessageFiles>();
  /** By the name of the message that is answered; with its Lamport time. */
  readonly #answers = new Map<string, MessageAnswers>();
  readonly #pins = new Map<string, Delivered<Amendment>>();
  readonly #authors: Authors;
  #folded: FoldedPins | undefined;
  /** Messages that were looked for by name; undefined for those that are not here. */
  readonly #named = new Map<string, Message | undefined>();
  /** Names that are being looked for the first time. */
  readonly #awaited = new Set<string>();

  constructor(core: SpaceCore, channel: DocumentId) {
    this.#core = core;
    this.#authors = authorsIn(core, channel);
    this.#channel = channel;
  }

  /** The newest pin first, and `pinsShownMax` at most. */
  get pinned(): readonly Stamp[] {
    return this.#foldPins().pinned;
  }

  isPinned(message: Message): boolean {
    if (this.#pins.size === 0) return false;
    return this.#foldPins().names.has(nameOfStamp(this.stampOf(message)));
  }

  /** The user's last pin or unpin of the message, if it was refused and would have changed something. */
  refusedPin(message: Message): "pin" | "unpin" | undefined {
    if (this.#pins.size === 0) return undefined;
    const kind = this.#foldPins().refused.get(nameOfStamp(this.stampOf(message)));
    return (kind === "pin") === this.isPinned(message) ? undefined : kind;
  }

  isRefused(message: Stamp): boolean {
    return this.#core.rules.isRefused(this.#channel, message);
  }

  /** How amendments name a message. */
  stampOf({ id, lamport }: Stamp): Stamp {
    return { id: signedId(this.#authors, id), lamport };
  }

  of(message: Message): AmendedMessage {
    const amendments = this.#byTime.get(message.lamport)?.values() ?? [];
    return new AmendedMessage(message, [...amendments], this.#authors);
  }

  /** Of a message that was read: how many answer it, wherever they stand. */
  answersTo(message: Stamp): number {
    const replies = this.#answers.get(nameOfStamp(this.stampOf(message)))?.replies.values() ?? [];
    return [...replies].filter((reply) => !this.isRefused(reply)).length;
  }

  /** In the order of the message; the same list each time. */
  filesOf(message: Stamp): readonly FileOperation[] {
    return this.#files.get(keyOfId(message.id))?.files ?? noFiles;
  }

  /** Of applied entries, and of own ones as soon as they are committed. */
  addFiles(placed: readonly PlacedFile[]): void {
    for (const [key, all] of Map.groupBy(placed, keyOfMessage)) {
      const [first] = all;
      if (first === undefined || this.#files.has(key)) continue;
      // Who sends more than there may be sends them to nobody.
      const files = all.slice(0, filesMax).map(({ file }) => file);
      this.#files.set(key, { lamport: first.lamport, files });
    }
    if (placed.length > 0) this.#changed();
  }

  /** A message that was read by `readNamed`. */
  named(stamp: Stamp): Message | undefined {
    return this.#named.get(nameOfStamp(stamp));
  }

  /** It is not known yet whether that message is on this device, and will be in a moment. */
  isAwaited(stamp: Stamp): boolean {
    return this.#awaited.has(nameOfStamp(stamp));
  }

  /** One that is in the window need not be read to be quoted. */
  know(message: Message): void {
    this.#named.set(nameOfStamp(this.stampOf(message)), message);
  }

  /** It was applied just now: a pin of it may have come before. */
  came(message: Message): void {
    if (!this.isPinned(message)) return;
    this.know(message);
    this.#changed();
  }

  /** Of applied entries, and of own ones as soon as they are committed. False if there is nothing new. */
  add(amendments: readonly Delivered<Amendment>[]): boolean {
    const pins = this.#pins.size;
    let news = false;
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
      news = true;
    }
    this.#addAnswers(amendments.flatMap((amendment) => answerIn(amendment) ?? []));
    if (!news) return false;
    if (this.#pins.size !== pins) this.#folded = undefined;
    this.#changed();
    return true;
  }

  /** What an applied entry of the channel says. */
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

  /** Reads what became of `messages`, which stand side by side in the channel, and what they answer. */
  async read(messages: readonly Message[]): Promise<void> {
    const [first, last] = [messages[0], messages.at(-1)];
    if (first === undefined || last === undefined) return;
    await this.reads.run(async ({ stands }) => {
      await this.#readTimes(first.lamport, last.lamport);
      await this.readNamed(this.#quotedBy(messages), messages.filter(stands));
    });
  }

  /** As `read`, also of those that were read by name: more may have become of them than was told. */
  async readAgain(messages: readonly Message[]): Promise<void> {
    const [first = 0, last = -1] = [messages[0]?.lamport, messages.at(-1)?.lamport];
    const named = [...this.#named.values()].flatMap((message) => message ?? []);
    const outside = named.filter(({ lamport }) => lamport < first || lamport > last);
    await Promise.all([this.read(messages), this.readScattered(outside)]);
  }

  /** Reads what became of messages that may stand anywhere, and not what they answer. */
  async readScattered(messages: readonly Stamp[]): Promise<void> {
    const spans: { readonly first: number; last: number }[] = [];
    for (const time of messages.map(({ lamport }) => lamport).sort((a, b) => a - b)) {
      const span = spans.at(-1);
      if (span !== undefined && time - span.last <= nearTimes) span.last = time;
      else spans.push({ first: time, last: time });
    }
    await Promise.all(spans.map(({ first, last }) => this.#readTimes(first, last)));
  }

  /**
   * Those of `shown`, and of those read by name, that were to disappear and have, though nobody told: a snapshot
   * has neither them nor their deletion.
   */
  async vanished(shown: readonly Message[]): Promise<readonly Message[]> {
    const applied = this.#core.vector.get();
    const passing = [...shown, ...this.#named.values()]
      .flatMap((message) => message ?? [])
      .filter(
        (message) =>
          covers(applied, message.id.replica, message.id.seq) &&
          this.of(message).expiry !== undefined,
      );
    const found = await Promise.all(passing.map((message) => this.find(this.stampOf(message))));
    return passing.filter((_, at) => found[at] === undefined);
  }

  /**
   * Forgets other messages and what became of them, but for those that are quoted by these, pinned, or `needed`.
   * @param shown stand side by side in the channel.
   */
  keep(shown: readonly Message[], needed: readonly Stamp[]): void {
    const kept = new Set([...this.#quotedBy(shown), ...this.pinned, ...needed].map(nameOfStamp));
    for (const name of this.#named.keys()) if (!kept.has(name)) this.#named.delete(name);
    const [first = 0, last = Infinity] = [shown[0]?.lamport, shown.at(-1)?.lamport];
    const named = new Set([...this.#named.values()].map((message) => message?.lamport));
    const isOutside = (time: number) => (time < first || time > last) && !named.has(time);
    for (const time of this.#byTime.keys()) if (isOutside(time)) this.#byTime.delete(time);
    for (const held of [this.#files, this.#answers]) {
      for (const [key, { lamport }] of held) if (isOutside(lamport)) held.delete(key);
    }
  }

  /** Which messages are pinned, and not yet those themselves. */
  readPins(): Promise<void> {
    const { models } = this.#core.device;
    return this.reads.run(async ({ stands }) => {
      this.add((await models.pins(this.#core.tag, this.#channel)).filter(stands));
    });
  }

  /** The pinned messages that were not looked for yet. */
  get unsoughtPins(): readonly Stamp[] {
    return this.pinned.filter((stamp) => !this.#named.has(nameOfStamp(stamp)));
  }

  /**
   * Reads messages that may stand anywhere, at two transactions each. Those that were not found are looked for again.
   * One that is not `named` afterwards may be about to come again (`Read.isVoid`).
   * @param atHand messages of which it is known what became of them: these are not read again, unless their log has forked.
   */
  async readNamed(stamps: readonly Stamp[], atHand: readonly Message[] = []): Promise<void> {
    const missing = stamps.filter((stamp) => this.named(stamp) === undefined);
    const sought = new Map(missing.map((stamp) => [nameOfStamp(stamp), stamp]));
    // People mostly answer what was said last.
    for (const message of atHand.toReversed()) {
      if (sought.size === 0) break;
      const stamp = this.stampOf(message);
      // Where a log has forked two messages may bear one name: `find` chooses, wherever somebody has scrolled.
      if (this.#core.logsOf(stamp.id.replica).length > 1) continue;
      if (sought.delete(nameOfStamp(stamp))) this.know(message);
    }
    const awaited = [...sought.keys()].filter((name) => !this.#named.has(name));
    for (const name of awaited) this.#awaited.add(name);
    try {
      await Promise.all([...sought.values()].map((stamp) => this.#readByName(stamp)));
    } finally {
      for (const name of awaited) this.#awaited.delete(name);
      const isFound = missing.some((stamp) => this.named(stamp) !== undefined);
      if (isFound || awaited.length > 0) this.#changed();
    }
  }

  /** What an entry said was taken back, or has disappeared. */
  remove(replica: ReplicaId, seq: number): void {
    const isOf = ({ id }: Stamp) => id.replica === replica && id.seq === seq;
    const isNameOf = (name: string) => name.startsWith(`${replica}:${seq}:`);
    this.reads.remove({ replica, seq });
    for (const name of this.#files.keys()) if (isNameOf(name)) this.#files.delete(name);
    for (const { replies } of this.#answers.values()) {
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

  /** All is applied anew, and comes again as it is. */
  beginAnew(): void {
    this.reads.beginAnew();
    this.#byTime.clear();
    this.#files.clear();
    this.#answers.clear();
    this.#pins.clear();
    this.#named.clear();
    this.#folded = undefined;
    this.#changed();
  }

  /** Where a log was taken apart a message may stand under a branch's id. */
  async find({ id, lamport }: Stamp): Promise<Message | undefined> {
    const { device, tag } = this.#core;
    for (const replica of this.#core.logsOf(id.replica)) {
      const key: OrderKey = orderKey({ id: { ...id, replica }, lamport });
      const message = await device.models.message(tag, this.#channel, key);
      if (message !== undefined) return message;
    }
    return undefined;
  }

  #quotedBy(messages: readonly Message[]): Stamp[] {
    return messages.flatMap((message) => this.of(message).answers ?? []);
  }

  #readByName(stamp: Stamp): Promise<void> {
    return this.reads.run(async ({ stands }) => {
      const message = await this.find(stamp);
      if (message !== undefined) await this.#readTimes(message.lamport, message.lamport);
      if (!stands(message ?? stamp)) return;
      // It may have come meanwhile.
      this.#named.set(nameOfStamp(stamp), message ?? this.named(stamp));
    });
  }

  #readTimes(first: number, last: number): Promise<void> {
    const { device, tag } = this.#core;
    return this.reads.run(async ({ stands }) => {
      const beside = await device.models.besideMessages(tag, this.#channel, first, last);
      this.add(beside.amendments.filter(stands));
      this.#addAnswers(beside.answers.filter(stands));
      this.addFiles(beside.files.filter(stands));
    });
  }

  #addAnswers(answers: readonly AnswerRow[]): void {
    let news = false;
    for (const { id, lamport, answered } of answers) {
      const name = nameOfStamp(answered);
      const held = this.#answers.get(name) ?? { lamport: answered.lamport, replies: new Map() };
      news ||= !held.replies.has(keyOfId(id));
      held.replies.set(keyOfId(id), { id, lamport });
      this.#answers.set(name, held);
    }
    if (news) this.#changed();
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

interface MessageAnswers {
  readonly lamport: number;
  readonly replies: Map<string, Stamp>;
}

const noFiles: readonly FileOperation[] = [];

const keyOfMessage = ({ id, file }: PlacedFile): string =>
  keyOfId({ ...id, index: id.index - file.back });
