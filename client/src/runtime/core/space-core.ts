/**
 * One space in one tab, below the views: its keys, its log as this tab appends to it, who its members are
 * and what their registers say. Every tab has one for every space; in the leading tab a `LeaderSpace`
 * stands beside it and feeds it, in the others what the leader tells does.
 *
 * Invariants:
 *  1. Nothing is appended before the entry that says who we are (*introduce*) is committed.
 *  2. What views read here only grows: heads, applied versions, sent marks.
 */
import {
  covers,
  dominates,
  entriesWithin,
  type VersionVector,
} from "@skein/shared/clock/version-vector.ts";
import type { OrderKey } from "@skein/shared/chat/order-key.ts";
import type { OpId, RawOperation } from "@skein/shared/crdt/crdt.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { EntrySealer } from "@skein/shared/crypto/seal.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import { outgoingFiles } from "@skein/shared/device/outgoing-files.ts";
import type { Gate } from "@skein/shared/device/gate.ts";
import { RegisterBoard, type RegisterTopic } from "@skein/shared/device/register-board.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import {
  type Appending,
  Writer,
  type WriterPosition,
  type WrittenEntry,
} from "@skein/shared/device/writer.ts";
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
import { displayName } from "@skein/shared/space/member.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
} from "@skein/shared/space/membership-operation.ts";
import { withSight } from "@skein/shared/space/membership-sight.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import type { UnheardWord } from "@skein/shared/space/unheard-word.ts";
import { sealWhisper } from "@skein/shared/sync/sealed-whisper.ts";
import { Arrivals } from "./arrivals.ts";
import type { Device } from "./device.ts";
import { HandedKeys } from "./handed-keys.ts";
import type { OwnIdentity } from "./identity.ts";
import { foundingOf } from "./founding.ts";
import { readOpeningCache, writeOpeningCache } from "./opening-cache.ts";
import { logLock } from "./log-lock.ts";
import { Cell, Events, until } from "../../platform/observable.ts";
import { type ReceiptRow, readReceiptRow } from "./receipt-rows.ts";
import { type SpaceRecord, SpaceRecords } from "./space-records.ts";
import type { SentMarks } from "./status.ts";
import { admissionOperations } from "./admission.ts";
import { SpaceRegisters } from "./space-registers.ts";

export { deviceTopics } from "./space-registers.ts";

/** Who waits for a part of a snapshot asks for it again. */
const wantAgainMs = 5_000;
/** After the database failed: nothing is lost meanwhile, it waits in memory. */
const tryAgainMs = 3_000;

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

  readonly #arrivals = new Arrivals(() => this.#lookForArrivals());
  readonly #stopHiding: () => void;
  readonly #members: MembershipGate;
  readonly #records: SpaceRecords;
  readonly #registers: SpaceRegisters;
  readonly #writer: Writer;
  #appliedVersion = 0;
  #log: ReplicaId;
  /** Which it was before. */
  readonly #leftLogs = new Set<ReplicaId>();
  /** Of each branch. */
  readonly #signers = new Map<ReplicaId, ReplicaId>();
  #whispers = 0;
  /** Counts what was heard of own files, which may be newer than what is read meanwhile. */
  #filesHeard = 0;
  #retry: ReturnType<typeof setInterval> | undefined;
  #introduction: Promise<void> | undefined;
  #isLoaded = false;
  /** Appendings that wait until this device has introduced itself. */
  #coming = 0;
  #closed = false;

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
    const { suite, env } = device;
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
    this.#log = this.sealer.replica;
    this.#members = new MembershipGate({ suite, space: tag, ...foundingOf(record) });
    this.membership = new Cell(this.#members.membership);
    this.#registers = new SpaceRegisters(this, this.#members);
    this.gate = {
      know: (branch, signer) => this.#knowBranch(branch, signer),
      admitted: (replica) => this.#members.admitted(replica),
      cameOut: (entries) => {
        this.#members.cameOut(entries);
        this.membership.set(this.#members.membership);
      },
      passes: (entry) => this.#members.passes(entry),
      examine: async (entries) => {
        this.handed.hear(entries, this.documents.membership, this.identity().deviceId);
        await this.#members.examine(entries);
        this.membership.set(this.#members.membership);
      },
      restore: async (operations) => {
        await this.#members.restore(operations, "claimed");
        this.membership.set(this.#members.membership);
      },
    };
    this.board = new RegisterBoard(this.keyring);
    this.board.hasVoice = (replica) => {
      const { memberByReplica, members } = this.membership.get();
      const member = memberByReplica.get(replica);
      return member === undefined || members.get(member)?.role !== "reader";
    };
    this.membership.subscribe(() => {
      if (this.#registers.receipts.noteOwn()) this.#registers.changed();
    });
    // What somebody said who turns out to be removed by then stays for nobody.
    const isCut = (entry: ReadyEntry) =>
      !["through", "alone"].includes(this.#members.passes(entry));
    this.membership.subscribe(() => this.#takeBack(this.#arrivals.drop(isCut)));
    this.#stopHiding = device.platform.page.onHide(() => this.#arrivals.hurry());
    this.#writer = new Writer({
      env,
      sealer: this.sealer,
      store: device.store,
      lock: logLock(device.platform.locks, `${device.name}/log/${tag}`),
      mayBeTakenBack: () => this.isAlone(),
      untilSeen: () => (device.platform.page.visible.get() ? this.untilSeen() : undefined),
      lamportSeen: () => this.#arrivals.lamport,
      onAppended: (written) => this.#written(written),
      onTrouble: (error) => this.#trouble(error),
    });
    this.record.subscribe(() => this.#takeKeys());
    this.ready = this.#untilDone(() => this.#load()).then(() => {
      this.#isLoaded = true;
    });
  }

  get replica(): ReplicaId {
    return this.sealer.replica;
  }

  /**
   * Where this device's own entries go on: the log of its replica, or where that has forked the branch
   * that this device wrote.
   */
  get log(): ReplicaId {
    return this.#log;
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

  /** Own operations that are not on the disk yet. */
  get pending(): number {
    return this.#writer.pending;
  }

  /** The nonce of this tab's writer session: what its peer ids derive from. */
  get nonce(): Uint8Array<ArrayBuffer> {
    return this.#writer.nonce;
  }

  /**
   * Replicas that belong to this device's person, this one among them: their entries are nobody's
   * unread ones.
   */
  ownReplicas(): ReadonlySet<ReplicaId> {
    const own = new Set<ReplicaId>([this.replica]);
    for (const { replica } of this.membership.get().members.get(this.me)?.replicas ?? []) {
      own.add(replica);
    }
    for (const [branch, signer] of this.#signers) if (own.has(signer)) own.add(branch);
    return own;
  }

  /** Whose log that is, or is a branch of. */
  signerOf(log: ReplicaId): ReplicaId {
    return this.#signers.get(log) ?? log;
  }

  /** Of one key: the replica's own, and branches of it. */
  logsOf(signer: ReplicaId): readonly ReplicaId[] {
    const branches = [...this.#signers].filter(([, of]) => of === signer).map(([log]) => log);
    return [signer, ...branches.filter((log) => log !== signer)];
  }

  memberOf(replica: ReplicaId): MemberId | undefined {
    if (replica === this.replica) return this.me;
    return this.membership.get().memberByReplica.get(replica);
  }

  /** Resolves once the operations are committed, in the order of calls, however long that takes. */
  async append(
    document: DocumentId,
    build: (position: WriterPosition) => readonly RawOperation[],
    appending?: Appending,
  ): Promise<WrittenEntry> {
    if (!this.mayWrite) throw new Error("who may only read appends nothing");
    const write = {};
    this.device.troubles.startSaving(write);
    try {
      // Who is in, and has nobody before them who is not, begins at once and not after what is drawn meanwhile.
      if (!this.#isLoaded || !this.isIntroduced || this.#coming > 0) {
        this.#coming++;
        try {
          await this.introduce();
        } finally {
          this.#coming--;
        }
      }
      return await this.#writer.append(document, build, appending);
    } finally {
      this.device.troubles.finishSaving(write);
    }
  }

  /** The log's first entry says who we are. Until it is there, nobody else counts us as a member. */
  get isIntroduced(): boolean {
    return this.head.get() > 0;
  }

  /** The membership as it would be if that replica's log had come as far as these words. */
  supposing(replica: ReplicaId, words: readonly UnheardWord[]): Promise<Membership> {
    return this.#members.supposing(replica, words);
  }

  /**
   * Says who we are, if nothing of ours is in the log yet. What others wrote was for those who were in
   * by then (`membersAt`), so somebody who joins comes in when they know what there is, or when they
   * write themselves: a first entry that knew of nothing would stand before all that was ever said.
   */
  async introduce(): Promise<void> {
    await this.ready;
    if (this.isIntroduced) return;
    this.#introduction ??= this.#untilDone(() => this.#introduce());
    await this.#introduction;
  }

  /** @param more of the same entry. */
  appendMembership(
    operation: MembershipOperation,
    more: readonly RawOperation[] = [],
  ): Promise<WrittenEntry> {
    const build = (): readonly RawOperation[] => [
      ...withSight(operation, this.membership.get(), this.vector.get()).map(
        encodeMembershipOperation,
      ),
      ...more,
    ];
    return this.append(this.documents.membership, build, { after: this.membership.get().spokenAt });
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

  know(topics: readonly RegisterTopic[]): Promise<void> {
    return this.#registers.know(topics);
  }

  /** The most that was ever known of where own entries have come. */
  get ledger(): ReceiptLedger {
    return this.#registers.receipts.ledger;
  }

  /** Who is who, for receipts. */
  get roster(): Roster {
    const { members } = this.membership.get();
    const replicasOf = (member: MemberId) =>
      members.get(member)?.replicas.map(({ replica }) => replica) ?? [];
    return {
      me: this.me,
      self: this.replica,
      signerOf: (log) => this.signerOf(log),
      replicasOf,
      hasLeft: (member) => members.get(member)?.hasLeft ?? false,
      sharesReads: (member) => this.board.sharesReads(replicasOf(member)),
    };
  }

  /** How a member is called now; empty if nobody knows. */
  nameOf(member: MemberId): string {
    if (member === this.me) return this.identity().name;
    // Nobody takes another's name where that one is not there to be seen beside them.
    if (this.outer !== undefined) return this.outer()?.nameOf(member) || "Somebody";
    const known = this.membership.get().members.get(member);
    return known === undefined ? "" : displayName(known, (replica) => this.board.profile(replica));
  }

  /**
   * Somebody is called otherwise, by no register of this space: its own person, whose register may come much
   * later, or anybody in the space that this conversation belongs to.
   */
  namesChanged(): void {
    this.#registers.changed();
  }

  /** Resolves once own entries up to `seq` are in the read models, or after `msMax`: nobody may lead. */
  async untilApplied(seq: number, msMax?: number): Promise<void> {
    const isApplied = () => (this.vector.get().get(this.log) ?? 0) >= seq;
    if (isApplied()) return;
    await new Promise<void>((done) => {
      const finish = () => {
        clearTimeout(timer);
        stop();
        done();
      };
      const timer = msMax === undefined ? undefined : setTimeout(finish, msMax);
      const stop = this.vector.subscribe(() => {
        if (isApplied()) finish();
      });
    });
  }

  /** Resolves once a durable party that can pass them on has the own entries up to `seq`. */
  untilSent(seq: number): Promise<void> {
    return until(this.sent, () => this.sent.get().storedTo >= seq);
  }

  /** The next part of a snapshot that comes for the document, or the next leader, who knows nothing yet. */
  untilFilled(document: DocumentId): { readonly once: Promise<void>; readonly stop: () => void } {
    let stop = (): void => {};
    const once = new Promise<void>((done) => {
      const undo = [
        this.onFilled.on((filled) => {
          if (filled === document) stop();
        }),
        this.onMissed.on(() => stop()),
      ];
      // A leader that took over meanwhile has not heard who waits.
      const again = setInterval(() => stop(), wantAgainMs);
      stop = () => {
        clearInterval(again);
        for (const each of undo) each();
        done();
      };
    });
    return { once, stop };
  }

  // What the leading tab tells

  /**
   * Own entries go on there: seqs are counted on. How far they have come elsewhere is known anew, for what
   * was said of the log before may have been another branch.
   */
  goesOnIn(log: ReplicaId): void {
    if (log === this.#log || this.#leftLogs.has(log)) return;
    this.#leftLogs.add(this.#log);
    this.#log = log;
    this.sent.set({ sentTo: this.ledger.storedTo(log), storedTo: 0 });
  }

  appendedElsewhere(head: LogHead): void {
    this.goesOnIn(head.replica);
    // Told late, of a log that this device has left.
    if (head.replica !== this.#log) return;
    this.head.set(Math.max(this.head.get(), head.to));
  }

  /** It is shown ahead of the disk, unless it is there by now. False if there are too many. */
  arriving(entry: ReadyEntry): boolean {
    if (this.#arrivals.isFull) return false;
    if (covers(this.vector.get(), entry.replica, entry.seq)) return true;
    this.#arrivals.came(entry);
    this.onArriving.emit(entry);
    return true;
  }

  /** Whoever was to tell of it may have died. */
  #lookForArrivals(): void {
    if (this.#closed) return;
    this.device.store.applied(this.tag).then(
      ({ vector }) => this.#takeBack(this.#arrivals.kept(vector, [])),
      // The next application tells.
      () => {},
    );
  }

  /** Resolves once all that is shown now is on the disk, or after a second; undefined if it is. */
  untilSeen(): Promise<void> | undefined {
    return this.#arrivals.untilSeen();
  }

  /** Resolves once a message that is shown is on the disk; undefined if it is. */
  untilKept(message: OpId): Promise<void> | undefined {
    return this.#arrivals.untilKept(message);
  }

  async applied(entries: readonly ReadyEntry[], state: AppliedState): Promise<void> {
    // Versions count applications; one goes untold where a leader dies right after its commit.
    const missed = state.version > this.#appliedVersion + (entries.length > 0 ? 1 : 0);
    const isAnew = !dominates(state.vector, this.vector.get());
    if (state.version > this.#appliedVersion) {
      this.#appliedVersion = state.version;
      this.#members.cameOut(entriesWithin(state.vector));
      this.vector.set(state.vector);
      this.#takeBack(this.#arrivals.kept(state.vector, entries));
      if (isAnew) this.onAnew.emit();
    }
    this.head.set(Math.max(this.head.get(), state.vector.get(this.log) ?? 0));
    for (const { replica, branch } of entries) {
      if (branch !== undefined) this.#knowBranch(replica, branch.signer);
    }
    const { membership } = this.documents;
    const ofMembers = entries.filter(({ document }) => document === membership);
    await this.#members.restore(
      missed
        ? await this.device.models.operations(this.tag, membership)
        : ofMembers.flatMap(keptOperations),
    );
    this.membership.set(this.#members.membership);
    this.onApplied.emit(entries);
    if (missed) this.onMissed.emit();
  }

  filled(document: DocumentId): void {
    this.onFilled.emit(document);
  }

  /** The same for all tabs, by the one that leads. */
  tellFilled(document: DocumentId): void {
    this.device.tabs.post({ kind: "filled", space: this.tag, document });
    this.filled(document);
  }

  registered(register: StoredRegister): Promise<void> {
    return this.#registers.registered(register);
  }

  heardReceipts(from: ReplicaId, parts: readonly ReceiptPart[]): void {
    this.#registers.heardReceipts(from, parts);
  }

  /** As the database has it: whoever sends files may die before they tell that one was sent. */
  async readOutgoing(): Promise<void> {
    let heard: number;
    let outgoing: readonly BlobId[];
    do {
      heard = this.#filesHeard;
      outgoing = await outgoingFiles(this.device.kv, this.tag);
    } while (heard !== this.#filesHeard);
    this.outgoing.set(new Set(outgoing));
  }

  filesGoOut(files: readonly BlobId[]): void {
    this.#filesHeard++;
    this.outgoing.set(new Set([...this.outgoing.get(), ...files]));
  }

  fileMoved(file: BlobId, way: "in" | "out"): void {
    if (way === "in") return this.onFile.emit(file);
    this.#filesHeard++;
    const outgoing = new Set(this.outgoing.get());
    if (outgoing.delete(file)) this.outgoing.set(outgoing);
  }

  sentUpTo({ sentTo, storedTo }: SentMarks): void {
    const before = this.sent.get();
    if (sentTo > before.sentTo) {
      this.ledger.noteStored(this.log, sentTo, this.device.env.clock.now());
    }
    const after = { sentTo: Math.max(before.sentTo, sentTo), storedTo };
    if (after.sentTo !== before.sentTo || after.storedTo !== before.storedTo) this.sent.set(after);
  }

  close(): void {
    this.#closed = true;
    this.#stopHiding();
    this.#arrivals.hurry();
    clearInterval(this.#retry);
  }

  /** The space has others now. What came under them before is read again. */
  #takeKeys(): void {
    const { contentKeys } = this.record.get();
    const before = this.keyring.keys.length;
    const epochs = contentKeys.map((key) => this.keyring.add(key));
    const newest = epochs.at(-1);
    if (newest !== undefined) this.keyring.use(newest);
    if (this.keyring.keys.length > before) this.readRegisters();
  }

  readRegisters(): void {
    this.#registers.readRegisters();
  }

  /** What was shown ahead of the disk, and is another thing or stands elsewhere. */
  #takeBack(shown: readonly ReadyEntry[]): void {
    for (const { document, replica, seq } of shown) {
      if (document === undefined) continue;
      this.onHollow.emit({ document, replica, seq, messages: [], objects: [] });
    }
  }

  #knowBranch(branch: ReplicaId, signer: ReplicaId): void {
    this.#takeBack(this.#arrivals.drop(({ replica }) => replica === signer));
    this.#signers.set(branch, signer);
    this.#members.know(branch, signer);
    this.membership.set(this.#members.membership);
  }

  /** Goes on for as long as the database fails, and this space is open. */
  async #untilDone(step: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        await step();
        this.#trouble(undefined);
        return;
      } catch (error) {
        this.#trouble(error);
        await new Promise((done) => setTimeout(done, tryAgainMs));
        if (this.#closed) return;
      }
    }
  }

  async #load(): Promise<void> {
    const { store, models, kv } = this.device;
    const [heads, log, applied, kept, registers, receipts, memo] = await Promise.all([
      store.heads(this.tag),
      store.ownLog(this.tag, this.replica),
      store.applied(this.tag),
      models.operations(this.tag, this.documents.membership),
      store.registers(this.tag),
      readReceiptRow(kv, this.tag),
      readOpeningCache(kv, this.tag),
      this.readOutgoing(),
    ]);
    for (const { replica, branch } of heads) {
      if (branch !== undefined) this.#knowBranch(replica, branch.signer);
    }
    const head = heads.find(({ replica }) => replica === log);
    if (head !== undefined) this.appendedElsewhere(head);
    if (applied.version > this.#appliedVersion) {
      this.#appliedVersion = applied.version;
      this.#members.cameOut(entriesWithin(applied.vector));
      this.vector.set(applied.vector);
      this.#arrivals.kept(applied.vector, []);
    }
    await this.#members.restore(kept, "kept", memo);
    this.membership.set(this.#members.membership);
    if (receipts !== undefined) this.#recall(receipts);
    await this.#registers.load(registers, memo);
    // Without it the next start is only slower.
    this.device.shown.then(() => writeOpeningCache(kv, this.tag, memo)).catch(() => {});
    // Who was named has been written for since then: nothing depends on when they say that they are here.
    if (head === undefined && this.mayWrite && this.record.get().admission.kind !== "joiner") {
      await this.#introduce();
    }
  }

  /** The log's first entry; two tabs that open a new space at once write it once. */
  async #introduce(): Promise<void> {
    const { device, tag, replica } = this;
    const operations = await this.admission();
    const base = () => device.store.writerBase(tag, replica);
    if ((await base()).head === undefined) {
      const elsewhere = new Error("another tab was first");
      const build = ({ seq }: WriterPosition) => {
        if (seq > 1) throw elsewhere;
        return operations;
      };
      try {
        // Who comes back does so after their leaving, which may stand in a register that moved no clock.
        const after = this.hasLeft ? this.membership.get().spokenAt : 0;
        await this.#writer.append(this.documents.membership, build, { after });
        return;
      } catch (error) {
        if (error !== elsewhere) throw error;
      }
    }
    const { head } = await base();
    if (head !== undefined) this.appendedElsewhere(head);
  }

  /** What this device says when it comes in. */
  admission(): Promise<readonly RawOperation[]> {
    return admissionOperations(this);
  }

  #written(written: WrittenEntry): void {
    this.appendedElsewhere(written.head);
    this.device.tabs.post({ kind: "appended", space: this.tag, head: written.head });
    this.onWritten.emit(written);
  }

  #recall({ ledger, storedTo }: ReceiptRow): void {
    this.#registers.receipts.recall(ledger);
    const before = this.sent.get();
    this.sentUpTo({
      sentTo: this.ledger.storedTo(this.log),
      storedTo: Math.max(before.storedTo, storedTo),
    });
  }

  #trouble(error: unknown): void {
    this.device.troubles.writing(`log ${this.tag}`, error);
    this.onTrouble.emit(error);
    if (error === undefined) {
      clearInterval(this.#retry);
      this.#retry = undefined;
    } else if (this.#retry === undefined && !this.#closed) {
      this.#retry = setInterval(() => this.#writer.retry(), tryAgainMs);
    }
  }
}

function keyringOf(device: Device, tag: SpaceTag, { contentKeys }: SpaceRecord): Keyring {
  const [first, ...later] = contentKeys;
  if (first === undefined) throw new Error(`no content key of space ${tag}`);
  const keyring = new Keyring(device.suite, tag, first);
  for (const key of later) keyring.use(keyring.add(key));
  return keyring;
}

const keptOperations = ({ replica, seq, hash, lamport, deps, named, operations }: ReadyEntry) =>
  operations.map(({ kind, payload }, index) => ({
    id: { replica, seq, index },
    hash,
    lamport,
    kind,
    payload,
    deps: named ?? deps,
  }));
