/**
 * Gives services one handle on the state of a space in this tab.
 *
 * Invariants:
 *  1. Nothing is appended before the entry that says who we are (*introduce*) is committed.
 *  2. What views read here only grows: heads, applied versions, sent marks.
 */
import type { OrderKey } from "@skein/shared/chat/order-key.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { OpId, RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { EntrySealer } from "@skein/shared/crypto/seal.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { Gate } from "@skein/shared/device/gate.ts";
import { RegisterBoard, type RegisterTopic } from "@skein/shared/device/register-board.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import type { Appending, WriterPosition, WrittenEntry } from "@skein/shared/device/writer.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type {
  BlobId,
  DocumentId,
  EpochId,
  MemberId,
  ReplicaId,
  SpaceTag,
} from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { LogHead, StoredRegister } from "@skein/shared/log/store.ts";
import type { ReceiptLedger } from "@skein/shared/receipt/ledger.ts";
import type { Roster } from "@skein/shared/receipt/receipt.ts";
import type { MembershipOperation } from "@skein/shared/space/membership-operation.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import type { UnheardWord } from "@skein/shared/space/unheard-word.ts";
import { sealWhisper } from "@skein/shared/sync/sealed-whisper.ts";
import { Cell, Events, until } from "../../platform/observable.ts";
import { admissionOperations } from "./admission.ts";
import { AppliedEntries } from "./applied-entries.ts";
import { CatchUp } from "./catch-up.ts";
import { ChannelRules } from "./channel-rules.ts";
import type { Device } from "./device.ts";
import { HandedKeys } from "./handed-keys.ts";
import type { OwnIdentity } from "./identity.ts";
import { loadSpace } from "./load-space.ts";
import { OwnLog } from "./own-log.ts";
import { keyringOf, updateKeyring } from "./space-keyring.ts";
import { SpaceMembers } from "./space-members.ts";
import { SpacePreview } from "./space-preview.ts";
import { type SpaceRecord, SpaceRecords } from "./space-records.ts";
import { SpaceRegisters } from "./space-registers.ts";
import { untilApplied, untilFilled } from "./space-waits.ts";
import type { SentMarks } from "./status.ts";
import { UnsentFiles } from "./unsent-files.ts";
import { ReceiptScope, type ScopeFacts } from "@skein/shared/receipt/scope.ts";

export { deviceTopics } from "./space-registers.ts";

export interface KnownDocuments {
  readonly membership: DocumentId;
  readonly catalog: DocumentId;
  readonly general: DocumentId;
  readonly settings: DocumentId;
}

export interface HollowEntry {
  readonly document: DocumentId;
  readonly replica: ReplicaId;
  readonly seq: number;
  /** Its messages, and those whose words it changed. */
  readonly messages: readonly OrderKey[];
  /** Its files: nobody needs them any more. */
  readonly objects: readonly ObjectRef[];
}

/** Parts of a snapshot come by the hundred (`onFilled`): who reads all anew for them does so at most that often. */
export const partsEveryMs = 1_000;

export class SpaceCore {
  readonly device: Device;
  readonly tag: SpaceTag;
  readonly identity: () => OwnIdentity;
  readonly documents: KnownDocuments;
  readonly keyring: Keyring;
  /** Filled in the tab that leads. */
  readonly handed = new HandedKeys();
  readonly sealer: EntrySealer;
  /** The same for every tab: what the replica asks before it lets an entry through. */
  readonly gate: Gate;
  readonly board: RegisterBoard;
  readonly scope = new ReceiptScope();
  readonly rules: ChannelRules;
  /** Only in the space whose channel the page was opened for. */
  readonly preview: SpacePreview | undefined;
  readonly catchUp: CatchUp = new CatchUp(this);

  readonly record: Cell<SpaceRecord>;
  readonly membership: Cell<Membership>;
  /** Own entries that are committed, by whichever tab. */
  readonly head = new Cell(0);
  /** See `Space.giveUpUnsent`. */
  readonly givesUp = new Cell(false);
  readonly vector = new Cell<VersionVector>(new Map());
  readonly sent = new Cell<SentMarks>({ sentTo: 0, storedTo: 0 });
  /** Files of own messages, by name, that only this device has in whole. */
  readonly outgoing = new Cell<ReadonlySet<BlobId>>(new Set());
  /** Changes with what the board and the ledger say. */
  readonly registersVersion = new Cell(0);

  /** The next entry of this tab takes an owner's keys away. */
  readonly onNewKeys = new Events<void>();
  /** What is written by now is in a backup, and cannot be taken back. */
  readonly onBackedUp = new Events<void>();
  /** This tab has committed an entry. */
  readonly onWritten = new Events<WrittenEntry>();
  /** A message is on its way to the disk, and shown already. */
  readonly onArriving = new Events<ReadyEntry>();
  /** Entries are in the read models. */
  readonly onApplied = new Events<readonly ReadyEntry[]>();
  /** Less counts as applied than before: a log was taken apart, and what it held is applied anew. */
  readonly onAnew = new Events<void>();
  /** More was applied than this tab was told of: what it keeps of the read models is read anew. */
  readonly onMissed = new Events<void>();
  /** What an entry said is gone: it was taken back before anybody else had it, or was to disappear. */
  readonly onHollow = new Events<HollowEntry>();
  /** A part of a snapshot has come, of this document. */
  readonly onFilled = new Events<DocumentId>();
  /** More is known of what that note said earlier. */
  readonly onPast = new Events<DocumentId>();
  /** All of a file, by its name, is on this device. */
  readonly onFile = new Events<BlobId>();
  /** Own entries wait for a database that refuses them; undefined once it takes them again. */
  readonly onTrouble = new Events<unknown>();

  /** Whether nobody else is connected, as far as this tab was told. */
  isAlone: () => boolean = () => false;

  /** Resolves once the database was read, and whoever is no newcomer is in. */
  readonly ready: Promise<void>;

  /** Of a conversation: the space that it belongs to, if that is open. Its members are called as they are there. */
  outer: (() => SpaceCore | undefined) | undefined;

  readonly #records: SpaceRecords;
  readonly #members: SpaceMembers;
  readonly #registers: SpaceRegisters;
  readonly #entries: AppliedEntries;
  readonly #ownLog: OwnLog;
  readonly #files = new UnsentFiles(this);
  #whispers = 0;

  static async open(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
  ): Promise<SpaceCore> {
    return (await SpaceCore.prepare(device, tag, record, identity))();
  }

  /** Restores the key, so that the space can be opened later without waiting. */
  static async prepare(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
  ): Promise<() => SpaceCore> {
    const secret = await device.suite.restoreSigningKey(record.replica.secret);
    const { publicKey } = record.replica;
    return () => new SpaceCore(device, tag, record, identity, { publicKey, secret });
  }

  private constructor(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
    pair: SigningPair,
  ) {
    const { suite } = device;
    this.device = device;
    this.tag = tag;
    this.identity = identity;
    this.record = new Cell(record);
    this.#records = new SpaceRecords(device.kv);
    this.documents = {
      membership: knownDocument(suite, tag, "membership"),
      catalog: knownDocument(suite, tag, "catalog"),
      general: knownDocument(suite, tag, "general"),
      settings: knownDocument(suite, tag, "settings"),
    };
    this.keyring = keyringOf(device, tag, record);
    this.sealer = {
      keyring: this.keyring,
      space: tag,
      replica: replicaIdOf(suite, pair.publicKey),
      publicKey: pair.publicKey,
      secret: pair.secret,
    };
    this.preview = device.previewed === tag ? new SpacePreview(this) : undefined;
    this.#members = new SpaceMembers(this);
    this.membership = new Cell(this.#members.rules.membership);
    this.gate = this.#members.gate;
    this.#registers = new SpaceRegisters(this, this.#members.rules);
    this.board = new RegisterBoard(this.keyring);
    this.board.hasVoice = (replica) => this.#members.hasVoice(replica);
    this.membership.subscribe(() => {
      if (this.#registers.receipts.noteOwn()) this.#registers.changed();
    });
    this.rules = new ChannelRules(this);
    this.#entries = new AppliedEntries(this, this.#members);
    this.#ownLog = new OwnLog(this, () => this.#entries.arrivals.lamport);
    this.record.subscribe(() => updateKeyring(this));
    const load = (): Promise<LogHead | undefined> =>
      loadSpace(this, this.#members, this.#entries, this.#registers);
    this.ready = this.#ownLog.open(() => this.preview?.deferLoad(load) ?? load());
  }

  close(): void {
    // A load that is abandoned also resolves `ready`.
    if (this.preview) this.preview.outline = undefined;
    this.rules.close();
    this.#entries.close();
    this.#ownLog.close();
  }

  // This device and its keys

  get replica(): ReplicaId {
    return this.sealer.replica;
  }

  /** Who this device's person is here. */
  get me(): MemberId {
    return this.identity().memberId;
  }

  /** Whether this device has the keys to write here. Who has not appends nothing. */
  get mayWrite(): boolean {
    const { seeds, removed } = this.record.get();
    return seeds.role !== "reader" && removed === undefined;
  }

  /** Who was removed may not write either, and is told something else. */
  get mayOnlyRead(): boolean {
    return !this.mayWrite && this.record.get().removed === undefined;
  }

  /** By their own word, or by an owner's. */
  get hasLeft(): boolean {
    return this.membership.get().members.get(this.me)?.hasLeft === true;
  }

  /** Before this device takes an owner's keys away: relays are to have the new ones before anybody reads why. */
  announceKeys(): void {
    this.device.tabs.post({ kind: "new keys", space: this.tag });
    this.onNewKeys.emit();
  }

  /** To `to`, or to everybody present. The nonce is that of this tab's writer session. */
  sealWhisper(
    plain: Uint8Array,
    to: ReplicaId | undefined,
    epoch?: EpochId,
  ): Promise<Uint8Array<ArrayBuffer>> {
    const counter = ++this.#whispers;
    return sealWhisper(this.sealer, { to, nonce: this.nonce, counter, plain, epoch });
  }

  /** Strict. The other tabs read it again. */
  async changeRecord(change: (record: SpaceRecord) => SpaceRecord): Promise<void> {
    const kept = await this.#records.change(this.tag, change);
    if (kept === undefined) return;
    this.record.set(kept);
    this.device.tabs.post({ kind: "records" });
  }

  // Its log

  /**
   * Where this device's own entries go on: the log of its replica, or where that has forked the branch
   * that this device wrote.
   */
  get log(): ReplicaId {
    return this.#ownLog.log;
  }

  /** Own operations that are not on the disk yet. */
  get pending(): number {
    return this.#ownLog.pending;
  }

  /** The nonce of this tab's writer session: what its peer ids derive from. */
  get nonce(): Uint8Array<ArrayBuffer> {
    return this.#ownLog.nonce;
  }

  /** Resolves once the operations are committed, in the order of calls, however long that takes. */
  append(
    document: DocumentId,
    build: (position: WriterPosition) => readonly RawOperation[],
    appending?: Appending,
  ): Promise<WrittenEntry> {
    return this.#ownLog.append(document, build, appending);
  }

  /** @param more of the same entry. */
  appendMembership(
    operation: MembershipOperation,
    more: readonly RawOperation[] = [],
  ): Promise<WrittenEntry> {
    return this.#ownLog.appendMembership(operation, more);
  }

  /**
   * Says who we are, if nothing of ours is in the log yet. What others wrote was for those who were in
   * by then (`membersAt`), so somebody who joins comes in when they know what there is, or when they
   * write themselves: a first entry that knew of nothing would stand before all that was ever said.
   */
  introduce(): Promise<void> {
    return this.#ownLog.introduce();
  }

  /**
   * Own entries go on there: seqs are counted on. How far they have come elsewhere is known anew, for what
   * was said of the log before may have been another branch.
   */
  goesOnIn(log: ReplicaId): void {
    this.#ownLog.goesOnIn(log);
  }

  appendedElsewhere(head: LogHead): void {
    this.#ownLog.appendedElsewhere(head);
  }

  /** Call it before `sentUpTo`, so that ticks are never drawn without the competing branches. */
  learnScope(facts: ScopeFacts, sentTo = this.sent.get().sentTo): void {
    if (this.#registers.receipts.learnScope(facts, sentTo)) this.#registers.changed();
  }

  sentUpTo(marks: SentMarks): void {
    this.#ownLog.sentUpTo(marks);
  }

  /** The log's first entry says who we are. Until it is there, nobody else counts us as a member. */
  get isIntroduced(): boolean {
    return this.head.get() > 0;
  }

  /** What this device says when it comes in. */
  admission(): Promise<readonly RawOperation[]> {
    return admissionOperations(this);
  }

  /** Resolves once a durable party that can pass them on has the own entries up to `seq`. */
  untilSent(seq: number): Promise<void> {
    return until(this.sent, () => this.sent.get().storedTo >= seq);
  }

  // Members

  /**
   * Replicas that belong to this device's person, this one among them: their entries are nobody's
   * unread ones.
   */
  ownReplicas(): ReadonlySet<ReplicaId> {
    return this.#members.ownReplicas();
  }

  /** Whose log that is, or is a branch of. */
  signerOf(log: ReplicaId): ReplicaId {
    return this.#members.signerOf(log);
  }

  /** Of one key: the replica's own, and branches of it. */
  logsOf(signer: ReplicaId): readonly ReplicaId[] {
    return this.#members.logsOf(signer);
  }

  memberOf(replica: ReplicaId): MemberId | undefined {
    return this.#members.memberOf(replica);
  }

  /** Who is who, for receipts. */
  get roster(): Roster {
    return this.#members.roster;
  }

  /** How a member is called now; empty if nobody knows. */
  nameOf(member: MemberId): string {
    return this.#members.nameOf(member);
  }

  /** The membership as it would be if that replica's log had come as far as these words. */
  supposing(replica: ReplicaId, words: readonly UnheardWord[]): Promise<Membership> {
    return this.#members.rules.supposing(replica, words);
  }

  // Registers

  know(topics: readonly RegisterTopic[]): Promise<void> {
    return this.#registers.know(topics);
  }

  /** The most that was ever known of where own entries have come. */
  get ledger(): ReceiptLedger {
    return this.#registers.receipts.ledger;
  }

  /**
   * Somebody is called otherwise, by no register of this space: its own person, whose register may come much
   * later, or anybody in the space that this conversation belongs to.
   */
  namesChanged(): void {
    this.#registers.changed();
  }

  registered(register: StoredRegister): Promise<void> {
    return this.#registers.registered(register);
  }

  heardReceipts(from: ReplicaId, parts: readonly ReceiptPart[]): void {
    this.#registers.heardReceipts(from, parts);
  }

  readRegisters(): void {
    this.#registers.readRegisters();
  }

  // Applied entries

  /** It is shown ahead of the disk, unless it is there by now. False if there are too many. */
  arriving(entry: ReadyEntry): boolean {
    return this.#entries.arriving(entry);
  }

  applied(entries: readonly ReadyEntry[], state: AppliedState): Promise<void> {
    return this.#entries.applied(entries, state);
  }

  /** Resolves once all that is shown now is on the disk, or after a second; undefined if it is. */
  untilSeen(): Promise<void> | undefined {
    return this.#entries.arrivals.untilSeen();
  }

  /** Resolves once a message that is shown is on the disk; undefined if it is. */
  untilKept(message: OpId): Promise<void> | undefined {
    return this.#entries.arrivals.untilKept(message);
  }

  /** Resolves once own entries up to `seq` are in the read models, or after `msMax`: nobody may lead. */
  untilApplied(seq: number, msMax?: number): Promise<void> {
    return untilApplied(this, seq, msMax);
  }

  /** The next part of a snapshot that comes for the document, or the next leader, who knows nothing yet. */
  untilFilled(document: DocumentId): { readonly once: Promise<void>; readonly stop: () => void } {
    return untilFilled(this, document);
  }

  filled(document: DocumentId): void {
    this.onFilled.emit(document);
  }

  /** The same for all tabs, by the one that leads. */
  tellFilled(document: DocumentId): void {
    this.device.tabs.post({ kind: "filled", space: this.tag, document });
    this.filled(document);
  }

  // Files

  /** As the database has it: whoever sends files may die before they tell that one was sent. */
  readOutgoing(): Promise<void> {
    return this.#files.readOutgoing();
  }

  filesGoOut(files: readonly BlobId[]): void {
    this.#files.filesGoOut(files);
  }

  fileMoved(file: BlobId, way: "in" | "out"): void {
    this.#files.fileMoved(file, way);
  }
}
