/**
 * Publishes this device's registers: signed values outside its log, of which only the newest
 * version counts. They include its delivery clock (the entries it has received), a read mark per
 * document, and its notice (the snapshot that it offers). Changes are batched. Version numbers
 * continue above any that is read back from a peer, so a restored device's updates win again.
 *
 * A stored register is sent immediately, or later in large spaces (register-pace.ts). With
 * `routes`, clocks and marks go to each author instead (addressed-receipts.ts).
 *
 * Invariants:
 * 1. A version number is used once per register.
 * 2. A published vector contains every earlier one, including those read back. If the user does not
 *    share read receipts, read marks are empty. Rows of former members may go (published-rows.ts),
 *    and so may broadcast rows that a relay holds in inboxes (`withdrawBroadcasts`).
 * 3. A notice that supersedes one that was read back keeps offering its snapshot, unless this
 *    device withdrew it or has a newer one. A notice that has already lost to a local version is
 *    never read back. A newer notice without an offer counts as a withdrawal. Withdrawals are
 *    remembered for the lifetime of this object.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { getOrInsert } from "../bytes/maps.ts";
import type { Memo } from "../bytes/memo.ts";
import { dominates, mergeVectors, seqOf, type VersionVector } from "../clock/version-vector.ts";
import type { EntryEncryptor } from "../crypto/entry-cipher.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import { encryptRegister } from "../crypto/encrypt-register.ts";
import type { Env } from "../env.ts";
import { mergeParts, type ReceiptPart } from "../gossip/receipt-part.ts";
import type { DocumentId, EpochId, RegisterName, ReplicaId } from "../id/id.ts";
import type { Plain } from "../log/plain.ts";
import { parseRegister } from "../log/register.ts";
import type { StoredRegister } from "../log/store.ts";
import { type RegisterTopic, RegisterValues, topicName, topicOfPart } from "./register-topics.ts";
import { type RegisterPace, registerPace, renewEveryMs } from "./register-pace.ts";
import {
  decodeIntroduction,
  decodeItems,
  encodeIntroduction,
  encodeItems,
  type SharedHistoryRef,
  type Sharing,
} from "./register-values.ts";
import { noNotice, type SnapshotNotice } from "./snapshot/notice.ts";
import { mergeForgottenNotice } from "./snapshot/offers.ts";
import { isAddressed } from "../log/addressed.ts";
import { AddressedReceipts, type Inboxes, inboxNameOf } from "./addressed-receipts.ts";
import { type ReceiptRoutes, routeRows } from "./receipt-routes.ts";
import {
  decodeValue,
  encodeValue,
  firstValue,
  type Handovers,
  isSharedHistoryRef,
  isIntroduction,
  isNotice,
  isSame,
  isVector,
  noSharedHistory,
  nothingRead,
  offeredIn,
  type Value,
} from "./topic-values.ts";
import { publishedRows } from "./published-rows.ts";

/** The minimum interval between two versions of a register. */
const everyMs = 1_000;

interface RegisterState {
  readonly topic: RegisterTopic;
  value: Value;
  /** The value that was written or read back as version `number`. */
  numbered: Value;
  number: number;
  dirty: boolean;
  encryptedAtMs: number;
  /** A version that is stored but not yet sent. */
  heldBack: StoredRegister | undefined;
  /** The vector that was last broadcast, and when. */
  given: VersionVector;
  givenAtMs: number;
  /** The next version is broadcast at once, whatever the routes and the pace. */
  isUrgent?: boolean;
  /** Its key, if it must be encrypted again when the write key changes. */
  encryptedUnder?: EpochId | undefined;
}

interface ReceiptPlan {
  readonly inboxes: Inboxes;
  /** For each shared vector, the rows that must also be broadcast. */
  readonly withoutInbox: ReadonlyMap<RegisterState, VersionVector>;
}

/** A delivery clock or read mark, as it is now. */
export interface OwnVector {
  /** The document of a read mark, or undefined for the delivery clock. */
  readonly document: DocumentId | undefined;
  readonly vector: VersionVector;
  /** The vector as last broadcast. */
  readonly given: VersionVector;
}

export class OwnRegisterStore {
  readonly #env: Env;
  readonly #encryptor: EntryEncryptor;
  readonly #pace: RegisterPace;
  readonly #formerLogs: () => ReadonlyMap<ReplicaId, number>;
  readonly #isCombined: (key: EpochId) => boolean;
  /** The last result of `#logCount`, with its inputs. Every wake time depends on it. */
  #counted:
    | { readonly clock: VersionVector; readonly former: object; readonly count: number }
    | undefined;
  readonly #states = new Map<string, RegisterState>();
  /** The plaintext values of the registers that this instance encrypted. */
  readonly #encrypted = new WeakMap<
    StoredRegister,
    { readonly state: RegisterState; readonly value: Value }
  >();
  readonly #startedAtMs: number;
  readonly #addressed: AddressedReceipts;
  #routes: ReceiptRoutes | undefined;
  #expectsRoutes: (() => boolean) | undefined;
  #encrypting = false;
  #sharesReads = true;
  #holdsReads = false;
  #revision = 0;
  /** The entry count of the newest snapshot that this device is known to have offered. */
  #largestOffer = 0;

  /** @param isCombined whether this device derived a key from those of several rotations. */
  constructor(
    env: Env,
    encryptor: EntryEncryptor,
    pace = registerPace,
    formerLogs = (): ReadonlyMap<ReplicaId, number> => nothingRead,
    isCombined: (key: EpochId) => boolean = () => false,
  ) {
    this.#isCombined = isCombined;
    this.#formerLogs = formerLogs;
    this.#env = env;
    this.#encryptor = encryptor;
    this.#pace = pace;
    this.#addressed = new AddressedReceipts(env, encryptor, isCombined);
    this.#startedAtMs = env.clock.now();
  }

  /** Merges an own register from the store or a peer. Later versions are numbered above it. */
  async readBack(topic: RegisterTopic, register: StoredRegister): Promise<void> {
    const plain = await decryptRegister(this.#encryptor.keyring, register.bytes);
    const state = this.#stateOf(topic);
    const newer = register.number > state.number;
    state.number = Math.max(state.number, register.number);
    if (!(plain instanceof Uint8Array)) return;
    const value = decodeValue(topic, plain);
    if (isMalformed(value)) return;
    const parsed = newer ? parseRegister(register.bytes) : undefined;
    if (parsed && !isMalformed(parsed) && this.#isCombined(parsed.epoch))
      state.encryptedUnder = parsed.epoch;
    if (!isVector(value) || !isVector(state.value)) {
      if (register.number === state.number) this.#replace(state, value, newer);
      return;
    }
    const vector = value;
    // Peers have it or get it on the next sync, unless this instance just stored it.
    if (this.#encrypted.has(register)) return;
    // A copy of this device has replaced rows that inboxes may not hold yet.
    if (this.#routes !== undefined && !dominates(vector, state.given)) state.isUrgent = true;
    state.given = mergeVectors(state.given, vector);
    // Publish the union if it exceeds the version that was read back.
    const merged = mergeVectors(state.value, vector);
    state.dirty ||= this.#isPrivate(topic)
      ? vector.size > 0
      : !dominates(vector, this.#published(topic, merged));
    state.value = merged;
  }

  /** @param value was read back with the current version number, which it raised if `isNewer`. */
  #replace(state: RegisterState, value: Value, isNewer: boolean): void {
    const offered = offeredIn(value);
    const isOlderOffer =
      offered > 0 && offered <= this.#largestOffer && offered !== offeredIn(state.value);
    if (isNewer && !state.dirty && !isOlderOffer) state.value = value;
    else if (!isSame(value, state.numbered)) {
      // This device wrote it before being restored, so publish a version above it.
      if (isNotice(state.value) && isNotice(value)) {
        state.value = mergeForgottenNotice(state.value, this.#largestOffer, value);
      }
      state.dirty = true;
    }
    state.numbered = value;
    this.#largestOffer = Math.max(this.#largestOffer, offeredIn(value));
  }

  /** Like `readBack`, but finds the topic from the register's opaque name. */
  async takeBack(register: StoredRegister): Promise<void> {
    if (isAddressed(register)) return this.readBackAddressed([register]);
    for (const { topic } of [...this.#states.values()]) {
      const name = await this.#encryptor.keyring.registerName(topicName(topic));
      if (name === register.name) return this.readBack(topic, register);
    }
  }

  /** @param prepare reads back a topic's broadcast register, before rows are merged into it. */
  async readBackAddressed(
    registers: readonly StoredRegister[],
    prepare?: (topic: RegisterTopic) => Promise<void>,
    memo?: Memo,
  ): Promise<void> {
    const read = await Promise.all(registers.map((each) => this.#addressed.readBack(each, memo)));
    if (read.every((parts) => parts === undefined)) return;
    for (const part of mergeParts(read.flatMap((parts) => parts ?? []))) {
      await prepare?.(topicOfPart(part));
      this.#merge(topicOfPart(part), part.vector);
    }
    // One may have replaced a version with more rows.
    this.#stateOf({ kind: "clock" }).dirty = true;
  }

  get routes(): ReceiptRoutes | undefined {
    return this.#routes;
  }

  /** While `isExpected`, the first clock waits for routes instead of being broadcast. */
  awaitRoutes(isExpected: () => boolean): void {
    this.#expectsRoutes = isExpected;
  }

  route(routes: ReceiptRoutes): void {
    this.#routes = routes;
    for (const own of this.vectors()) {
      if (routes.isAddressing || !dominates(own.given, own.vector))
        this.#stateOf(topicOfPart(own)).dirty = true;
    }
    this.#revision++;
  }

  /**
   * Removes rows from the broadcast vectors once inboxes make them redundant, so that newcomers do
   * not download them. They date from a time without a relay, a smaller space or an older release.
   * @param stored own addressed registers that a relay holds.
   */
  async withdrawBroadcasts(stored: readonly StoredRegister[]): Promise<void> {
    const { keyring, replica } = this.#encryptor;
    const held = new RegisterValues(keyring);
    if (![...this.vectors()].some((own) => this.#withdrawableRows(own))) return;
    await held.takeAddressed(replica, stored);
    for (const own of this.vectors()) {
      const inInboxes = own.document ? held.readMark(own.document, replica) : held.clock(replica);
      if (!this.#withdrawableRows(own)?.every(([log, seq]) => seqOf(inInboxes, log) >= seq))
        continue;
      const state = this.#stateOf(topicOfPart(own));
      state.given = nothingRead;
      state.numbered = nothingRead;
      state.heldBack = undefined;
      state.dirty = true;
      state.isUrgent = true;
    }
  }

  /**
   * The rows that inboxes must hold before a broadcast vector is emptied. Undefined if devices need
   * all of it, or in a small space, where it costs little.
   */
  #withdrawableRows(own: OwnVector): readonly (readonly [ReplicaId, number])[] | undefined {
    const routes = this.#routes;
    if (!routes?.isAddressing || routes.isReadmitted || !this.isInLargeSpace) return undefined;
    const vector = this.#broadcastRows(this.#stateOf(topicOfPart(own)));
    const { byMember, broadcast } = routeRows(
      own,
      routes,
      this.#encryptor.replica,
      this.#formerLogs(),
    );
    if ([...vector.keys()].every((log) => broadcast.has(log))) return undefined;
    return [...byMember.values()]
      .flatMap((rows) => [...rows.keys()])
      .map((log) => [log, seqOf(vector, log)]);
  }

  /** Whether an own addressed register may be sent. */
  mayLeave(register: StoredRegister): boolean {
    return (this.#sharesReads && !this.#holdsReads) || !this.#addressed.mayHoldMarks(register);
  }

  clockMoved(vector: VersionVector): void {
    this.#merge({ kind: "clock" }, vector);
  }

  markRead(topic: Extract<RegisterTopic, { kind: "read" }>, vector: VersionVector): void {
    this.#merge(topic, vector);
  }

  /** The local read mark, whether or not it is shared. Call `readBack` first. */
  readMark(topic: Extract<RegisterTopic, { kind: "read" }>): VersionVector {
    const { value } = this.#stateOf(topic);
    return isVector(value) ? value : nothingRead;
  }

  setProfile(name: string): void {
    this.#set({ kind: "profile" }, name);
  }

  /** Stops sending read marks until `setSharing`, without withdrawing published ones. */
  holdReads(): void {
    this.#holdsReads = true;
    for (const state of this.#states.values()) {
      if (state.topic.kind !== "read" || state.heldBack === undefined) continue;
      state.dirty = true;
      state.heldBack = undefined;
    }
  }

  /** Turns read receipts on or off. Turning them off withdraws the published read marks. */
  setSharing(sharing: Sharing): void {
    this.#holdsReads = false;
    const own = this.#stateOf({ kind: "receipts" });
    if (!isSame(own.value, sharing)) {
      own.value = sharing;
      own.dirty = true;
    }
    if (sharing.shares === this.#sharesReads) return;
    this.#sharesReads = sharing.shares;
    for (const state of this.#states.values()) {
      if (state.topic.kind !== "read" || !isVector(state.value) || state.value.size === 0) continue;
      // The broadcast register is emptied, so ephemeral receipts must not rely on it.
      state.given = nothingRead;
      state.dirty = true;
      state.heldBack = undefined;
    }
    this.#revision++;
  }

  setNotice(notice: SnapshotNotice): void {
    const state = this.#stateOf({ kind: "snapshot" });
    if (isSame(state.value, notice)) return;
    state.value = notice;
    this.#largestOffer = Math.max(this.#largestOffer, offeredIn(notice));
    state.dirty = true;
  }

  setHandovers(handovers: Handovers): void {
    this.#set({ kind: "handovers" }, handovers);
  }

  /** False if nothing changes. @param preferences text without zero bytes, which mean padding. */
  setPush(preferences: Uint8Array): boolean {
    return this.#set({ kind: "push" }, preferences);
  }

  /** Like `setPush`. Call `readBack` first. */
  setPhoto(photo: Uint8Array): boolean {
    return this.#set({ kind: "photo" }, photo);
  }

  /** False if nothing changes. */
  setItems(kind: "features", items: readonly Uint8Array[]): boolean {
    return this.#set({ kind }, encodeItems(items));
  }

  #set(topic: RegisterTopic, value: Value): boolean {
    const state = this.#stateOf(topic);
    if (isSame(state.value, value)) return false;
    state.value = value;
    state.dirty = true;
    return true;
  }

  get features(): readonly Uint8Array[] {
    const items = decodeItems(encodeValue(this.#stateOf({ kind: "features" }).value));
    return isMalformed(items) ? [] : items;
  }

  setKeyPage(page: number, value: Uint8Array): void {
    this.#set({ kind: "keys", page }, value);
  }

  /** A read-only member's identity. After `readBack`, undefined means none was published. */
  get introduction(): Plain | undefined {
    const { value } = this.#stateOf({ kind: "introduction" });
    const plain = isIntroduction(value) ? decodeIntroduction(value) : undefined;
    return isMalformed(plain) ? undefined : plain;
  }

  introduce(plain: Plain): void {
    const state = this.#stateOf({ kind: "introduction" });
    state.value = encodeIntroduction(plain);
    state.dirty = true;
  }

  /** This device's snapshot notice, as last set or read back. */
  get notice(): SnapshotNotice {
    const { value } = this.#stateOf({ kind: "snapshot" });
    return isNotice(value) ? value : noNotice;
  }

  /** The note history that this device shares. */
  get handedOn(): SharedHistoryRef {
    const { value } = this.#stateOf({ kind: "past" });
    return isSharedHistoryRef(value) ? value : noSharedHistory;
  }

  setHandedOn(handedOn: SharedHistoryRef): void {
    this.#set({ kind: "past" }, handedOn);
  }

  /** Increases when a clock or read mark changes. */
  get revision(): number {
    return this.#revision;
  }

  /** Whether broadcasts are throttled, so that receipts must be sent to each author. */
  get isInLargeSpace(): boolean {
    return renewEveryMs(this.#pace, this.#logCount, false) > 0;
  }

  *vectors(): Iterable<OwnVector> {
    for (const { topic, value, given } of this.#states.values()) {
      if (!isVector(value) || this.#isPrivate(topic) || this.#isHeld(topic)) continue;
      const vector = this.#published(topic, value);
      yield { document: topic.kind === "read" ? topic.document : undefined, vector, given };
    }
  }

  /** Whether a changed value is waiting for its turn or being encrypted. */
  get isWriting(): boolean {
    return (
      this.#encrypting || [...this.#states.values()].some((state) => this.#needsEncryption(state))
    );
  }

  /** Makes every changed register due, however recent its last version is. */
  endPauses(): void {
    for (const state of this.#states.values()) state.encryptedAtMs = Number.NEGATIVE_INFINITY;
  }

  wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const state of this.#states.values()) {
      if (this.#isHeld(state.topic)) continue;
      if (this.#needsEncryption(state)) wake = Math.min(wake, state.encryptedAtMs + everyMs);
      if (state.heldBack !== undefined) wake = Math.min(wake, this.#sendAtMs(state, false));
    }
    return wake;
  }

  /** Encrypts the registers that are due. A call that overlaps another returns nothing. */
  async takeDue(): Promise<readonly StoredRegister[]> {
    const now = this.#env.clock.now();
    if (this.#encrypting) return [];
    const due = [...this.#states.values()].filter(
      (state) => this.#needsEncryption(state) && now >= state.encryptedAtMs + everyMs,
    );
    if (due.length === 0) return [];
    this.#encrypting = true;
    try {
      return await this.#encryptRouted(due, now);
    } finally {
      this.#encrypting = false;
    }
  }

  async #encryptRouted(
    due: readonly RegisterState[],
    now: number,
  ): Promise<readonly StoredRegister[]> {
    // Cleared before the first await, so that a change during it is due again.
    for (const state of due) {
      state.dirty = false;
      state.encryptedAtMs = now;
    }
    const routes = this.#routes;
    // Until held marks are stored elsewhere, the addressed registers may be their only copy.
    const isAddressing = routes?.isAddressing === true && !this.#holdsReads;
    const plan = isAddressing ? await this.#plan(routes) : undefined;
    const { encrypting, isComplete } = this.#addressed.write(plan?.inboxes, this.#sharesReads);
    const broadcasts = due.flatMap((state) => {
      const needed = plan?.withoutInbox.get(state);
      if (needed === undefined) return [this.#encrypt(state)];
      const isDue =
        state.isUrgent === true || this.#isOutdated(state) || !dominates(state.given, needed);
      return isDue ? [this.#encrypt(state, mergeVectors(this.#broadcastRows(state), needed))] : [];
    });
    const clock = this.#stateOf({ kind: "clock" });
    // Schedule another round, which writes whatever remains.
    if (!isComplete) clock.dirty = true;
    // The next key then starts a round, which encrypts the addressed registers again.
    const { current } = this.#encryptor.keyring;
    if (isAddressing && this.#isCombined(current)) clock.encryptedUnder ??= current;
    return Promise.all([...broadcasts, ...encrypting]);
  }

  async #plan(routes: ReceiptRoutes): Promise<ReceiptPlan> {
    const { keyring, replica } = this.#encryptor;
    const inboxes = new Map<RegisterName, ReceiptPart[]>();
    const withoutInbox = new Map<RegisterState, VersionVector>();
    for (const own of [...this.vectors()]) {
      const { document } = own;
      const { byMember, broadcast } = routeRows(own, routes, replica, this.#formerLogs());
      withoutInbox.set(this.#stateOf(topicOfPart(own)), broadcast);
      for (const [member, vector] of byMember)
        getOrInsert(inboxes, await inboxNameOf(keyring, member), () => []).push({
          document,
          vector,
        });
    }
    return { inboxes, withoutInbox };
  }

  /** The rows of a vector's broadcast register, including a version that is not sent yet. */
  #broadcastRows({ given, numbered }: RegisterState): VersionVector {
    return isVector(numbered) ? mergeVectors(given, numbered) : given;
  }

  /** Call after storing a register from `takeDue`. True defers sending until `takeHeldBack`. */
  holdBack(register: StoredRegister): boolean {
    const state = this.#encrypted.get(register)?.state;
    if (state === undefined) return false;
    // The hold began while it was being stored. A new version is written afterwards.
    if (this.#isHeld(state.topic)) {
      state.dirty = true;
      return true;
    }
    if (this.#env.clock.now() < this.#sendAtMs(state, false)) {
      state.heldBack = register;
      return true;
    }
    this.#markSent(state, register);
    return false;
  }

  /** Returns the deferred registers to send now. @param isLeaving the device may be closing. */
  takeHeldBack(isLeaving: boolean): readonly StoredRegister[] {
    const now = this.#env.clock.now();
    return [...this.#states.values()].flatMap((state) => {
      const { heldBack } = state;
      if (heldBack === undefined || now < this.#sendAtMs(state, isLeaving)) return [];
      this.#markSent(state, heldBack);
      return [heldBack];
    });
  }

  #markSent(state: RegisterState, register: StoredRegister): void {
    const value = this.#encrypted.get(register)?.value;
    if (value !== undefined && isVector(value)) state.given = mergeVectors(state.given, value);
    state.isUrgent = false;
    state.givenAtMs = this.#env.clock.now();
    state.heldBack = undefined;
  }

  /**
   * When a register may be broadcast. The interval also runs from startup, because a clock is soon
   * outdated while catching up.
   */
  #sendAtMs({ value, givenAtMs, isUrgent }: RegisterState, isLeaving: boolean): number {
    if (!isVector(value) || isUrgent === true) return Number.NEGATIVE_INFINITY;
    const since = isLeaving ? givenAtMs : Math.max(givenAtMs, this.#startedAtMs);
    return since + renewEveryMs(this.#pace, this.#logCount, isLeaving);
  }

  get #logCount(): number {
    const clock = this.#states.get("clock")?.value;
    if (clock === undefined || !isVector(clock)) return 0;
    const former = this.#formerLogs();
    if (this.#counted?.clock !== clock || this.#counted.former !== former) {
      let count = clock.size;
      for (const log of former.keys()) if (clock.has(log)) count--;
      this.#counted = { clock, former, count };
    }
    return this.#counted.count;
  }

  #published({ kind }: RegisterTopic, vector: VersionVector): VersionVector {
    return publishedRows(vector, kind === "clock", this.#formerLogs());
  }

  /**
   * A key that this device combined while catching up may be one that nobody else can derive. Such a
   * register therefore follows the write key, as does a reader's only proof of membership.
   */
  #isOutdated({ encryptedUnder }: RegisterState): boolean {
    return encryptedUnder !== undefined && encryptedUnder !== this.#encryptor.keyring.current;
  }

  #needsEncryption(state: RegisterState): boolean {
    return (state.dirty || this.#isOutdated(state)) && !this.#isHeld(state.topic);
  }

  /** @param rows the part of a vector to publish. The vector may have changed since they were chosen. */
  async #encrypt(state: RegisterState, rows?: VersionVector): Promise<StoredRegister> {
    const whole = this.#isPrivate(state.topic) ? nothingRead : (rows ?? state.value);
    const value = isVector(whole) ? this.#published(state.topic, whole) : whole;
    // A readmitted member must get the rows that this version omits.
    state.given = this.#published(state.topic, state.given);
    if (rows === undefined) state.dirty = false;
    state.number++;
    state.numbered = value;
    const plain = encodeValue(value);
    const name = await this.#encryptor.keyring.registerName(topicName(state.topic));
    const nonce = this.#env.random.bytes(12);
    const { current } = this.#encryptor.keyring;
    const followsKey = state.topic.kind === "introduction" || this.#isCombined(current);
    state.encryptedUnder = followsKey ? current : undefined;
    const register = await encryptRegister(this.#encryptor, {
      name,
      number: state.number,
      nonce,
      plain,
    });
    this.#encrypted.set(register, { state: state, value });
    return register;
  }

  #merge(topic: RegisterTopic, vector: VersionVector): void {
    const state = this.#stateOf(topic);
    if (!isVector(state.value))
      throw new Error(`the ${topic.kind} register does not hold a vector`);
    const merged = mergeVectors(state.value, vector);
    if (merged === state.value) return;
    const isNews = !dominates(state.value, this.#published(topic, merged));
    state.value = merged;
    if (!isNews) return;
    // Write nothing, because even the timing would reveal when the user reads.
    if (this.#isPrivate(topic)) return;
    state.dirty = true;
    this.#revision++;
  }

  /** Whether this is a read mark that must stay private. */
  #isPrivate({ kind }: RegisterTopic): boolean {
    return kind === "read" && !this.#sharesReads;
  }

  #isHeld({ kind }: RegisterTopic): boolean {
    if (kind !== "clock") return kind === "read" && this.#holdsReads;
    // The clock shares its addressed registers with the marks.
    if (this.#routes !== undefined) return this.#routes.isAddressing && this.#holdsReads;
    const isFirst = this.#stateOf({ kind }).number === 0;
    return isFirst && this.#expectsRoutes?.() === true;
  }

  #stateOf(topic: RegisterTopic): RegisterState {
    const key = topicName(topic);
    let state = this.#states.get(key);
    if (state === undefined) {
      state = {
        topic,
        value: firstValue(topic),
        numbered: firstValue(topic),
        number: 0,
        dirty: false,
        encryptedAtMs: Number.NEGATIVE_INFINITY,
        heldBack: undefined,
        given: new Map(),
        givenAtMs: Number.NEGATIVE_INFINITY,
      };
      this.#states.set(key, state);
    }
    return state;
  }
}
