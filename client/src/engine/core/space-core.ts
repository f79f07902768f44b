/**
 * The state of one space (a group's members, keys and content) in this tab, which all of its
 * services share. Each device appends entries, numbered by seq, to its own log under a signing key
 * (its replica). The leader tab applies all logs to the read models, the rows that views render.
 *
 * Invariants:
 * 1. Nothing is appended until the entry that identifies this device (*introduce*) is committed.
 * 2. The values that views read here only grow: heads, applied versions and sent marks.
 */
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { EntryEncryptor } from "@skein/shared/crypto/entry-cipher.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { MembershipClaim } from "@skein/shared/space/membership-fact.ts";
import type { Gate } from "@skein/shared/device/gate.ts";
import { RegisterValues, type RegisterTopic } from "@skein/shared/device/register-topics.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { Appending, WriterPosition, WrittenEntry } from "@skein/shared/device/writer.ts";
import type {
  BlobId,
  DocumentId,
  EpochId,
  MemberId,
  ReplicaId,
  SpaceTag,
} from "@skein/shared/id/id.ts";
import {
  type CatalogDocuments,
  catalogDocuments,
  knownDocument,
} from "@skein/shared/log/known-document.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { ReceiptLedger } from "@skein/shared/receipt/ledger.ts";
import type { Roster } from "@skein/shared/receipt/receipt.ts";
import type { MembershipOperation } from "@skein/shared/space/membership-operation.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import type { UnheardRuling } from "@skein/shared/space/unheard-ruling.ts";
import { encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import { Cell, Events, until } from "../../platform/observable.ts";
import { admissionOperations } from "./admission.ts";
import { AppliedEntries } from "./applied-entries.ts";
import { CatchUp } from "./catch-up.ts";
import type { Device } from "./device.ts";
import { HandedKeys } from "./handed-keys.ts";
import type { OwnIdentity } from "./identity.ts";
import { loadSpace } from "./load-space.ts";
import { OwnLog } from "./own-log.ts";
import { keyringOf, updateKeyring } from "./space-keyring.ts";
import { SpaceMembers } from "./space-members.ts";
import type { SpacePreview } from "./space-preview.ts";
import { type SpaceRecord, SpaceRecords } from "./space-records.ts";
import { SpaceRegisters } from "./space-registers.ts";
import { untilApplied } from "./space-waits.ts";
import type { SentMarks } from "./status.ts";
import { UnsentFiles } from "./unsent-files.ts";
import { ReceiptScope, type ScopeFacts } from "@skein/shared/receipt/scope.ts";

/** What a feature derives, in every tab, from the applied membership and settings. */
export interface SpaceRules {
  addMembership(operations: readonly (Stamp & RawOperation)[]): void;
  addSettings(operations: readonly (Stamp & RawOperation)[], isAnew: boolean): void;
  /** Called at the start, and when this tab has missed entries. */
  readSettings(): Promise<void>;
  close(): void;
}

export interface KnownDocuments extends CatalogDocuments {
  readonly membership: DocumentId;
  readonly general: DocumentId;
  readonly settings: DocumentId;
}

export interface ErasedEntry {
  readonly document: DocumentId;
  readonly replica: ReplicaId;
  readonly seq: number;
  /** The erased entry's messages, and the messages that it edited. */
  readonly messages: readonly OrderKey[];
  /** The erased entry's files, which are no longer needed. */
  readonly objects: readonly ObjectRef[];
}

/** The least time between full reloads while a snapshot's parts arrive by the hundred. */
export const partsEveryMs = 1_000;

export class SpaceCore {
  readonly device: Device;
  readonly tag: SpaceTag;
  readonly identity: () => OwnIdentity;
  readonly documents: KnownDocuments;
  readonly catalogDocuments: readonly DocumentId[];
  readonly keyring: Keyring;
  /** Content keys found in entries that are not applied yet. Filled only in the leader tab. */
  readonly handed = new HandedKeys();
  readonly encryptor: EntryEncryptor;
  /** The membership check that runs before an entry is applied. It is the same in every tab. */
  readonly gate: Gate;
  readonly board: RegisterValues;
  readonly scope = new ReceiptScope();
  /** Set by a feature. */
  follower: SpaceRules | undefined;
  /** Shows messages before members load. A feature sets it for the page's first channel. */
  readonly preview: SpacePreview | undefined;
  readonly catchUp: CatchUp = new CatchUp(this);

  readonly record: Cell<SpaceRecord>;
  readonly membership: Cell<Membership>;
  /** The seq of this device's last committed entry, from any tab. */
  readonly head = new Cell(0);
  /** Set when the user removes the space from this device despite unsent changes. */
  readonly givesUp = new Cell(false);
  readonly vector = new Cell<VersionVector>(new Map());
  readonly sent = new Cell<SentMarks>({ sentTo: 0, storedTo: 0 });
  /** The ids of the user's attachments that only this device has in full. */
  readonly outgoing = new Cell<ReadonlySet<BlobId>>(new Set());
  /**
   * Increments when `ledger` or `board` changes. `board` has the decrypted registers: values that
   * each device publishes and overwrites, such as its profile, clock and read marks.
   */
  readonly registersVersion = new Cell(0);

  /** Fires before this tab writes an entry that revokes an owner's keys. */
  readonly onNewKeys = new Events<void>();
  /** Fires after a backup. Everything written so far can no longer be cancelled. */
  readonly onBackedUp = new Events<void>();
  /** Fires when this tab has committed an entry. */
  readonly onWritten = new Events<WrittenEntry>();
  /** Fires when an incoming message is displayed before it is stored. */
  readonly onArriving = new Events<ReadyEntry>();
  /** Fires in the leader tab when entries are stored and their commit to the read models starts. */
  readonly onApplying = new Events<readonly ReadyEntry[]>();
  /** Fires when entries have been applied to the read models. */
  readonly onApplied = new Events<readonly ReadyEntry[]>();
  /** Fires when this tab starts to wait for entries to be applied. */
  readonly onAwaited = new Events<void>();
  /** Fires in the leader tab when it leaves work to a device that seems to be present. */
  readonly onReliedOn = new Events<ReplicaId>();
  /** Fires when entries are reapplied from an earlier state, after a fork or to undo late ones. */
  readonly onAnew = new Events<void>();
  /** Fires when this tab missed news of applied entries. Listeners must reload their rows. */
  readonly onMissed = new Events<void>();
  /** Fires when an entry's content is erased, because it was cancelled unsent or has expired. */
  readonly onErased = new Events<ErasedEntry>();
  /** Fires when a snapshot part of this document has arrived. */
  readonly onFilled = new Events<DocumentId>();
  /** Fires when more of a note's version history has arrived. */
  readonly onPast = new Events<DocumentId>();
  /** Fires when a file has been fully downloaded. */
  readonly onFile = new Events<BlobId>();
  /** Fires with the error when the database refuses an entry, and with undefined on recovery. */
  readonly onTrouble = new Events<unknown>();

  isClosed = false;

  /** Whether no relay or peer is connected, as far as this tab knows. */
  isAlone: () => boolean = () => false;

  /**
   * A member's newest identity: their successor if an owner has replaced them. It has none of their
   * rights. Set by a feature, like the next two.
   */
  personOf = (member: MemberId): MemberId => member;
  /** The name of the owner who vouched for a successor. */
  voucherOf: ((member: MemberId) => string | undefined) | undefined;
  /** The members who have an earlier member's name, and whether that one is still here. */
  namesakes: (() => ReadonlyMap<MemberId, "here" | "gone" | undefined>) | undefined;

  /** Resolves once the state is loaded and, unless it is joining, this device is introduced. */
  readonly ready: Promise<void>;

  /** For a conversation, returns the enclosing space if it is open, which has the names. */
  outer: (() => this | undefined) | undefined;

  readonly registers: SpaceRegisters;
  readonly entries: AppliedEntries;
  readonly ownLog: OwnLog;
  readonly unsentFiles = new UnsentFiles(this);
  readonly #records: SpaceRecords;
  readonly #members: SpaceMembers;
  #ephemerals = 0;

  static async open(...options: Parameters<typeof SpaceCore.prepare>): Promise<SpaceCore> {
    return (await SpaceCore.prepare(...options))();
  }

  /** Restores the signing key, and returns a function that opens the core without waiting. */
  static async prepare(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
  ): Promise<() => SpaceCore> {
    const secret = await device.suite.restoreSigningKey(record.replica.secret);
    return () => new SpaceCore(device, tag, record, identity, secret);
  }

  private constructor(
    device: Device,
    tag: SpaceTag,
    record: SpaceRecord,
    identity: () => OwnIdentity,
    secret: SigningPair["secret"],
  ) {
    const { suite } = device;
    this.device = device;
    this.tag = tag;
    this.identity = identity;
    this.record = new Cell(record);
    this.#records = new SpaceRecords(device.kv);
    const catalog = catalogDocuments(suite, tag);
    this.catalogDocuments = Object.values({ ...catalog });
    this.documents = {
      membership: knownDocument(suite, tag, "membership"),
      ...catalog,
      general: knownDocument(suite, tag, "general"),
      settings: knownDocument(suite, tag, "settings"),
    };
    this.keyring = keyringOf(device, tag, record);
    this.encryptor = {
      keyring: this.keyring,
      space: tag,
      replica: replicaIdOf(suite, record.replica.publicKey),
      publicKey: record.replica.publicKey,
      secret,
    };
    this.#members = new SpaceMembers(this);
    this.membership = new Cell(this.#members.rules.membership);
    this.gate = this.#members.gate;
    this.registers = new SpaceRegisters(this, this.#members.rules);
    this.board = new RegisterValues(this.keyring);
    // Revoked and read-only devices have no "voice": their verdicts on snapshots are ignored.
    this.board.hasVoice = (replica) => this.#members.hasVoice(replica);
    this.membership.subscribe(() => {
      if (this.registers.receipts.noteOwn()) this.registers.changed();
    });
    for (const feature of device.features) Object.assign(this, feature.core?.(this));
    this.entries = new AppliedEntries(this, this.#members);
    this.ownLog = new OwnLog(this, () => this.entries.arrivals.lamport);
    this.record.subscribe(() => updateKeyring(this));
    const load = (): Promise<LogHead | undefined> => loadSpace(this, this.#members);
    this.ready = this.ownLog.open(() => this.preview?.deferLoad(load) ?? load());
  }

  close(): void {
    this.isClosed = true;
    // A load that is abandoned also resolves `ready`.
    if (this.preview) this.preview.outline = undefined;
    this.follower?.close();
    this.entries.close();
    this.ownLog.close();
  }

  get replica(): ReplicaId {
    return this.encryptor.replica;
  }

  isCatalog(document: DocumentId | undefined): boolean {
    return document !== undefined && this.catalogDocuments.includes(document);
  }

  /** The user's member id. */
  get me(): MemberId {
    return this.identity().memberId;
  }

  /** Whether this device has write keys. Without them it cannot append. */
  get mayWrite(): boolean {
    const { seeds, removed } = this.record.get();
    return seeds.role !== "reader" && removed === undefined;
  }

  /** True for a read-only member, but not for a removed one, who sees a different message. */
  get mayOnlyRead(): boolean {
    return !this.mayWrite && this.record.get().removed === undefined;
  }

  /** Whether this device applies its own entries only as far as the other devices do. */
  get undoesOwnEntries(): boolean {
    return this.record.get().undoneTo === this.head.get();
  }

  /** Whether own entries up to `seq` are applied, except those that are undone. */
  hasApplied(seq: number): boolean {
    const cut = this.undoesOwnEntries ? this.membership.get().reach.get(this.log) : undefined;
    // The introduction counts without a writer having seen it, so it may depend on late entries and
    // never be applied. It has no other content.
    if (cut === 1) return true;
    return (this.vector.get().get(this.log) ?? 0) >= Math.min(seq, cut ?? seq);
  }

  /** Whether the user has left or was removed. */
  get hasLeft(): boolean {
    return this.membership.get().members.get(this.me)?.hasLeft === true;
  }

  /** Call before revoking an owner's keys, so that relays get new keys before the removal. */
  announceKeys(): void {
    this.device.tabs.post({ kind: "new keys", space: this.tag });
    this.onNewKeys.emit();
  }

  /** Encrypts an ephemeral (never stored) message for `to`, or for everyone online. */
  encryptEphemeral(
    plain: Uint8Array,
    to: ReplicaId | undefined,
    epoch?: EpochId,
  ): Promise<Uint8Array<ArrayBuffer>> {
    const counter = ++this.#ephemerals;
    return encryptEphemeral(this.encryptor, { to, nonce: this.nonce, counter, plain, epoch });
  }

  /** Updates the record with strict durability, and tells other tabs to reload it. */
  async changeRecord(change: (record: SpaceRecord) => SpaceRecord): Promise<void> {
    const kept = await this.#records.change(this.tag, change);
    if (kept === undefined) return;
    this.record.set(kept);
    this.device.tabs.post({ kind: "records" });
  }

  /** The log that this device appends to: its original one or, after a fork, its own branch. */
  get log(): ReplicaId {
    return this.ownLog.log;
  }

  /** The number of this tab's operations that are not committed yet. */
  get pending(): number {
    return this.ownLog.pending;
  }

  /** The random id of this tab's writing session, from which its CRDT client ids derive. */
  get nonce(): Uint8Array<ArrayBuffer> {
    return this.ownLog.nonce;
  }

  /** Resolves once the operations are committed, in call order, with no timeout. */
  append(
    document: DocumentId,
    build: (position: WriterPosition) => readonly RawOperation[],
    appending?: Appending,
  ): Promise<WrittenEntry> {
    return this.ownLog.append(document, build, appending);
  }

  /** @param more further operations for the same entry. */
  appendMembership(
    operation: MembershipOperation,
    more: readonly RawOperation[] = [],
  ): Promise<WrittenEntry> {
    return this.ownLog.appendMembership(operation, more);
  }

  /**
   * Writes the entry that identifies this device, if its log is empty. An entry's recipients are
   * the members at its time (`membersAt`). So a joiner introduces itself only once it has the
   * history, or when it first writes. Otherwise its join would be ordered before all existing
   * messages.
   */
  introduce(): Promise<void> {
    return this.ownLog.introduce();
  }

  /**
   * Takes the leader tab's knowledge of forked logs, which decides the entries that a delivery or
   * read receipt covers. Call it before `ownLog.sentUpTo`, so that no receipt is shown without it.
   */
  learnScope(facts: ScopeFacts, sentTo = this.sent.get().sentTo): void {
    if (this.registers.receipts.learnScope(facts, sentTo)) this.registers.changed();
  }

  /** Whether the log's first entry exists. Until then, others do not count this as a member. */
  get isIntroduced(): boolean {
    return this.head.get() > 0;
  }

  /** The operations of this device's first entry. */
  admission(): Promise<readonly RawOperation[]> {
    return admissionOperations(this);
  }

  /** Resolves once a durable relay or peer has, and can forward, own entries up to `seq`. */
  untilSent(seq: number): Promise<void> {
    return until(this.sent, () => this.sent.get().storedTo >= seq);
  }

  /** The user's replicas, including this one. Their entries never count as unread. */
  ownReplicas(): ReadonlySet<ReplicaId> {
    return this.#members.ownReplicas();
  }

  /** The replica that signs a log or branch. */
  signerOf(log: ReplicaId): ReplicaId {
    return this.#members.signerOf(log);
  }

  /** The logs signed by one replica: its original log and any branches. */
  logsOf(signer: ReplicaId): readonly ReplicaId[] {
    return this.#members.logsOf(signer);
  }

  memberOf(replica: ReplicaId): MemberId | undefined {
    return this.#members.memberOf(replica);
  }

  /** False if no applied entry has this certificate. Valid once the space is `ready`. */
  mayHaveLogged(certificate: Uint8Array | undefined): boolean {
    return certificate !== undefined && this.#members.rules.mayHaveLogged(certificate);
  }

  /** The mapping between members and replicas that receipts need. */
  get roster(): Roster {
    return this.#members.roster;
  }

  /** A member's current display name, or their successor's. Empty if unknown. */
  nameOf(member: MemberId): string {
    return this.ownNameOf(this.personOf(member));
  }

  /** Like `nameOf`, but a replaced member keeps the name that they had. */
  ownNameOf(member: MemberId): string {
    return this.#members.nameOf(member);
  }

  /** The membership that would result from `words`: removals and role changes in that log. */
  supposing(
    replica: ReplicaId,
    words: readonly UnheardRuling[],
    admission?: readonly MembershipClaim[],
  ): Promise<Membership> {
    return this.#members.rules.supposing(replica, words, admission);
  }

  /** Makes the registers of these topics readable, by deriving their opaque names. */
  know(topics: readonly RegisterTopic[]): Promise<void> {
    return this.registers.know(topics);
  }

  /** The furthest delivery ever recorded for this device's entries. */
  get ledger(): ReceiptLedger {
    return this.registers.receipts.ledger;
  }

  /**
   * Signals a name change that this space's registers do not show: the user's own, whose register
   * may be written much later, or one in the enclosing space.
   */
  namesChanged(): void {
    this.registers.changed();
  }

  /**
   * Incoming entries are displayed before they are stored. This resolves once those on screen are
   * stored, or after a second, so that a new entry can follow them. Undefined if there are none.
   */
  untilSeen(): Promise<void> | undefined {
    const seen = this.entries.arrivals.untilSeen();
    if (seen !== undefined) this.onAwaited.emit();
    return seen;
  }

  /** Waits for own entries up to `seq` to be applied, at most `msMax`: there may be no leader. */
  untilApplied(seq: number, msMax?: number): Promise<void> {
    return untilApplied(this, seq, msMax);
  }

  /** Fires `onFilled` in all tabs. The leader calls it. */
  tellFilled(document: DocumentId): void {
    this.device.tabs.post({ kind: "filled", space: this.tag, document });
    this.onFilled.emit(document);
  }
}
