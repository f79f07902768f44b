/**
 * This device's own registers on their way out: the delivery clock, a read mark per document, the
 * profile, whether read marks are told, what it says of snapshots, what it hands on of the past of
 * notes. Values are merged until they are due, so that a burst of messages costs one register; numbers
 * go on above whatever anybody holds of ours, so that a restored device is heard again. What is on the
 * disk goes out at once, or in large spaces later, as register-pace.ts says. With routes, clocks and
 * marks go to their authors instead (addressed-receipts.ts).
 *
 * Invariants:
 *  1. A number is used once per register.
 *  2. A published vector contains every vector published before it, ours read back included. Of a person
 *     who does not tell what they have read, read marks are empty.
 *  3. What goes above a notice of ours that was read back offers its snapshot, unless that was withdrawn here or
 *     there is a newer one. One that has lost to what was sealed here before it came is never read back; a
 *     newer one that offers nothing counts as a withdrawal. What was withdrawn is known as long as the desk lives.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { dominates, mergeVectors, type VersionVector } from "../clock/version-vector.ts";
import type { EntrySealer } from "../crypto/seal.ts";
import { openRegister, sealRegister } from "../crypto/sealed-register.ts";
import type { Env } from "../env.ts";
import type { DocumentId } from "../id/id.ts";
import type { Plain } from "../log/plain.ts";
import type { StoredRegister } from "../log/store.ts";
import { type RegisterTopic, topicName, topicOfPart } from "./register-board.ts";
import { type RegisterPace, registerPace, renewEveryMs } from "./register-pace.ts";
import {
  decodeIntroduction,
  decodeItems,
  encodeIntroduction,
  encodeItems,
  type HandedOn,
  type Sharing,
} from "./register-values.ts";
import { noNotice, type SnapshotNotice, withForgotten } from "./snapshot/notice.ts";
import { isAddressed } from "../log/addressed.ts";
import { AddressedReceipts, type ReceiptRoutes } from "./addressed-receipts.ts";
import {
  decodeValue,
  encodeValue,
  firstValue,
  type Handovers,
  isHandedOn,
  isIntroduction,
  isNotice,
  isSame,
  isVector,
  nothingHandedOn,
  nothingRead,
  offeredIn,
  type Value,
} from "./topic-values.ts";

/** Of each register at most one version in so many ms. */
const everyMs = 1_000;

interface Desk {
  readonly topic: RegisterTopic;
  value: Value;
  /** What was sealed or read back under `number`. */
  numbered: Value;
  number: number;
  dirty: boolean;
  sealedAtMs: number;
  /** On the disk, and still to be given to others. */
  heldBack: StoredRegister | undefined;
  /** What others were given last, and when. */
  given: VersionVector;
  givenAtMs: number;
  /** The next version is broadcast at once, whatever the routes and the pace. */
  isUrgent?: boolean;
}

/** A delivery clock or read mark, as it is now. */
export interface OwnVector {
  /** Whose read mark; undefined: the delivery clock. */
  readonly document: DocumentId | undefined;
  readonly vector: VersionVector;
  /** As everybody can read it. */
  readonly given: VersionVector;
}

export class RegisterDesk {
  readonly #env: Env;
  readonly #sealer: EntrySealer;
  readonly #pace: RegisterPace;
  readonly #desks = new Map<string, Desk>();
  /** What stands in registers that were sealed here. */
  readonly #sealed = new WeakMap<StoredRegister, { readonly desk: Desk; readonly value: Value }>();
  readonly #beganAtMs: number;
  readonly #addressed: AddressedReceipts;
  #routes: ReceiptRoutes | undefined;
  #expectsRoutes: (() => boolean) | undefined;
  #sealing = false;
  #tellsReads = true;
  #holdsReads = false;
  #revision = 0;
  /** Entries of the newest snapshot that is known to have been on offer from here. */
  #offeredMost = 0;

  constructor(env: Env, sealer: EntrySealer, pace = registerPace) {
    this.#env = env;
    this.#sealer = sealer;
    this.#pace = pace;
    this.#addressed = new AddressedReceipts(env, sealer);
    this.#beganAtMs = env.clock.now();
  }

  /** A register of ours, as the store or another party holds it: merged and numbered above. */
  async readBack(topic: RegisterTopic, register: StoredRegister): Promise<void> {
    const plain = await openRegister(this.#sealer.keyring, register.bytes);
    const desk = this.#desk(topic);
    const newer = register.number > desk.number;
    desk.number = Math.max(desk.number, register.number);
    if (!(plain instanceof Uint8Array)) return;
    const value = decodeValue(topic, plain);
    if (isMalformed(value)) return;
    if (!isVector(value) || !isVector(desk.value)) {
      if (register.number === desk.number) this.#replace(desk, value, newer);
      return;
    }
    const vector = value;
    // Others have it, or get it when they compare; not so one that comes back from our own disk.
    if (!this.#sealed.has(register)) {
      // A copy of this device has replaced rows that addressed registers no longer repeat.
      if (this.#routes !== undefined && !dominates(vector, desk.given)) desk.isUrgent = true;
      desk.given = mergeVectors(desk.given, vector);
    }
    // What was read back says more or less than ours; the union is due if it is more than that.
    const merged = mergeVectors(desk.value, vector);
    desk.dirty ||= this.#isKept(topic) ? vector.size > 0 : !dominates(vector, merged);
    desk.value = merged;
  }

  /** @param value read back under the desk's number, which has gone up for it if it `isNewer`. */
  #replace(desk: Desk, value: Value, isNewer: boolean): void {
    const offered = offeredIn(value);
    const isOlderOffer =
      offered > 0 && offered <= this.#offeredMost && offered !== offeredIn(desk.value);
    if (isNewer && !desk.dirty && !isOlderOffer) desk.value = value;
    else if (!isSame(value, desk.numbered)) {
      // Of a time that this device forgot: ours goes above it.
      if (isNotice(desk.value) && isNotice(value)) {
        desk.value = withForgotten(desk.value, this.#offeredMost, value);
      }
      desk.dirty = true;
    }
    desk.numbered = value;
    this.#offeredMost = Math.max(this.#offeredMost, offeredIn(value));
  }

  /** As `readBack`, for one that is known by its opaque name. */
  async takeBack(register: StoredRegister): Promise<void> {
    if (isAddressed(register)) return this.readBackAddressed(register);
    for (const { topic } of [...this.#desks.values()]) {
      const name = await this.#sealer.keyring.registerName(topicName(topic));
      if (name === register.name) return this.readBack(topic, register);
    }
  }

  /** @param prepare reads back a topic's broadcast register, before rows are merged into it. */
  async readBackAddressed(
    register: StoredRegister,
    prepare?: (topic: RegisterTopic) => Promise<void>,
  ): Promise<void> {
    const parts = await this.#addressed.readBack(register);
    if (parts === undefined) return;
    for (const part of parts) {
      await prepare?.(topicOfPart(part));
      this.#merge(topicOfPart(part), part.vector);
    }
    // It may have replaced a version that said more.
    this.#desk({ kind: "clock" }).dirty = true;
  }

  get routes(): ReceiptRoutes | undefined {
    return this.#routes;
  }

  /** While `isExpected`, the first clock waits for routes, since without them it goes to everybody. */
  awaitRoutes(isExpected: () => boolean): void {
    this.#expectsRoutes = isExpected;
  }

  route(routes: ReceiptRoutes): void {
    this.#routes = routes;
    for (const own of this.vectors()) {
      if (!dominates(own.given, own.vector)) this.#desk(topicOfPart(own)).dirty = true;
    }
    this.#revision++;
  }

  /** Whether an own addressed register may be sent. */
  mayLeave(register: StoredRegister): boolean {
    return (this.#tellsReads && !this.#holdsReads) || !this.#addressed.mayHoldMarks(register);
  }

  clockMoved(vector: VersionVector): void {
    this.#merge({ kind: "clock" }, vector);
  }

  markRead(topic: Extract<RegisterTopic, { kind: "read" }>, vector: VersionVector): void {
    this.#merge(topic, vector);
  }

  /** How far that was read here, whether others are told or not; after `readBack`. */
  readMark(topic: Extract<RegisterTopic, { kind: "read" }>): VersionVector {
    const { value } = this.#desk(topic);
    return isVector(value) ? value : nothingRead;
  }

  setProfile(name: string): void {
    const desk = this.#desk({ kind: "profile" });
    if (desk.value === name) return;
    desk.value = name;
    desk.dirty = true;
  }

  /** No read mark leaves until `setSharing`, and none is taken back yet. */
  holdReads(): void {
    this.#holdsReads = true;
    for (const desk of this.#desks.values()) {
      if (desk.topic.kind !== "read" || desk.heldBack === undefined) continue;
      desk.dirty = true;
      desk.heldBack = undefined;
    }
  }

  /** Others are told what was read, or no longer: what stands in the space of it is taken back then. */
  setSharing(sharing: Sharing): void {
    this.#holdsReads = false;
    const own = this.#desk({ kind: "receipts" });
    if (!isSame(own.value, sharing)) {
      own.value = sharing;
      own.dirty = true;
    }
    if (sharing.shares === this.#tellsReads) return;
    this.#tellsReads = sharing.shares;
    for (const desk of this.#desks.values()) {
      if (desk.topic.kind !== "read" || !isVector(desk.value) || desk.value.size === 0) continue;
      // The broadcast register is emptied, so addressed ones must not rely on it.
      desk.given = nothingRead;
      desk.dirty = true;
      desk.heldBack = undefined;
    }
    this.#revision++;
  }

  setNotice(notice: SnapshotNotice): void {
    const desk = this.#desk({ kind: "snapshot" });
    if (isSame(desk.value, notice)) return;
    desk.value = notice;
    this.#offeredMost = Math.max(this.#offeredMost, offeredIn(notice));
    desk.dirty = true;
  }

  setHandovers(handovers: Handovers): void {
    const desk = this.#desk({ kind: "handovers" });
    if (isSame(desk.value, handovers)) return;
    desk.value = handovers;
    desk.dirty = true;
  }

  /** False if nothing changes. @param preferences text without zero bytes, which are taken for padding. */
  setPush(preferences: Uint8Array): boolean {
    const desk = this.#desk({ kind: "push" });
    if (isSame(desk.value, preferences)) return false;
    desk.value = preferences;
    desk.dirty = true;
    return true;
  }

  /** False if nothing changes. */
  setItems(kind: "features", items: readonly Uint8Array[]): boolean {
    const desk = this.#desk({ kind });
    const value = encodeItems(items);
    if (isSame(desk.value, value)) return false;
    desk.value = value;
    desk.dirty = true;
    return true;
  }

  get features(): readonly Uint8Array[] {
    const items = decodeItems(encodeValue(this.#desk({ kind: "features" }).value));
    return isMalformed(items) ? [] : items;
  }

  setKeyPage(page: number, value: Uint8Array): void {
    const desk = this.#desk({ kind: "keys", page });
    if (isSame(desk.value, value)) return;
    desk.value = value;
    desk.dirty = true;
  }

  /** Of who may only read. Undefined: nobody has heard of them yet, after `readBack`. */
  get introduction(): Plain | undefined {
    const { value } = this.#desk({ kind: "introduction" });
    const plain = isIntroduction(value) ? decodeIntroduction(value) : undefined;
    return isMalformed(plain) ? undefined : plain;
  }

  introduce(plain: Plain): void {
    const desk = this.#desk({ kind: "introduction" });
    desk.value = encodeIntroduction(plain);
    desk.dirty = true;
  }

  /** What this device says of snapshots; as it was read back, if nothing newer is said. */
  get notice(): SnapshotNotice {
    const { value } = this.#desk({ kind: "snapshot" });
    return isNotice(value) ? value : noNotice;
  }

  /** What of the past of notes is handed on from here. */
  get handedOn(): HandedOn {
    const { value } = this.#desk({ kind: "past" });
    return isHandedOn(value) ? value : nothingHandedOn;
  }

  setHandedOn(handedOn: HandedOn): void {
    const desk = this.#desk({ kind: "past" });
    if (isSame(desk.value, handedOn)) return;
    desk.value = handedOn;
    desk.dirty = true;
  }

  /** Goes up when a clock or mark moves. */
  get revision(): number {
    return this.#revision;
  }

  /** Whether vectors are held back, and others are to be told their part of them. */
  get isInLargeSpace(): boolean {
    return renewEveryMs(this.#pace, this.#logCount, false) > 0;
  }

  *vectors(): Iterable<OwnVector> {
    for (const { topic, value, given } of this.#desks.values()) {
      if (!isVector(value) || this.#isKept(topic) || this.#isHeld(topic)) continue;
      yield { document: topic.kind === "read" ? topic.document : undefined, vector: value, given };
    }
  }

  /** Whether a changed value is waiting for its turn or being encrypted. */
  get isWriting(): boolean {
    return (
      this.#sealing ||
      [...this.#desks.values()].some(({ dirty, topic }) => dirty && !this.#isHeld(topic))
    );
  }

  wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const desk of this.#desks.values()) {
      if (this.#isHeld(desk.topic)) continue;
      if (desk.dirty) wake = Math.min(wake, desk.sealedAtMs + everyMs);
      if (desk.heldBack !== undefined) wake = Math.min(wake, this.#giveAtMs(desk, false));
    }
    return wake;
  }

  /** Seals what is due. One call at a time does something; the others get nothing. */
  async takeDue(): Promise<readonly StoredRegister[]> {
    const now = this.#env.clock.now();
    if (this.#sealing) return [];
    const due = [...this.#desks.values()].filter(
      ({ topic, dirty, sealedAtMs }) =>
        dirty && !this.#isHeld(topic) && now >= sealedAtMs + everyMs,
    );
    if (due.length === 0) return [];
    this.#sealing = true;
    try {
      const isRouted = this.#routes !== undefined || !this.#addressed.isEmpty;
      if (isRouted) return await this.#sealRouted(due, now);
      return await Promise.all(due.map((desk) => this.#seal(desk, now)));
    } finally {
      this.#sealing = false;
    }
  }

  async #sealRouted(due: readonly Desk[], now: number): Promise<readonly StoredRegister[]> {
    // Cleared before the first await, so that a change during it is due again.
    for (const desk of due) {
      desk.dirty = false;
      desk.sealedAtMs = now;
    }
    const routes = this.#routes;
    // Until held marks are stored elsewhere, the addressed registers may be their only copy.
    const isAddressing = routes?.isAddressing === true && !this.#holdsReads;
    const plan = isAddressing ? await this.#addressed.plan([...this.vectors()], routes) : undefined;
    const broadcast = new Set(
      due.filter(({ topic, value, isUrgent }) => {
        if (plan === undefined || !isVector(value) || this.#isKept(topic)) return true;
        const document = topic.kind === "read" ? topic.document : undefined;
        return isUrgent === true || plan.broadcast.has(document);
      }),
    );
    for (const document of plan?.oversized ?? []) {
      const desk = this.#desk(topicOfPart({ document, vector: nothingRead }));
      desk.isUrgent = true;
      broadcast.add(desk);
    }
    const { sealing, isComplete } = this.#addressed.write(plan?.inboxes, this.#tellsReads);
    const all = [...[...broadcast].map((desk) => this.#seal(desk, now)), ...sealing];
    // Any round writes all that is left.
    if (!isComplete || (plan?.oversized.size ?? 0) > 0) this.#desk({ kind: "clock" }).dirty = true;
    return Promise.all(all);
  }

  /** A register that `takeDue` gave is on the disk. Whether others get it later: `takeHeldBack`. */
  holdBack(register: StoredRegister): boolean {
    const desk = this.#sealed.get(register)?.desk;
    if (desk === undefined) return false;
    // It was on its way to the disk by then; another one is sealed afterwards.
    if (this.#isHeld(desk.topic)) {
      desk.dirty = true;
      return true;
    }
    if (this.#env.clock.now() < this.#giveAtMs(desk, false)) {
      desk.heldBack = register;
      return true;
    }
    this.#give(desk, register);
    return false;
  }

  /** What others are to get now. @param isLeaving this device may be gone in a moment. */
  takeHeldBack(isLeaving: boolean): readonly StoredRegister[] {
    const now = this.#env.clock.now();
    return [...this.#desks.values()].flatMap((desk) => {
      const { heldBack } = desk;
      if (heldBack === undefined || now < this.#giveAtMs(desk, isLeaving)) return [];
      this.#give(desk, heldBack);
      return [heldBack];
    });
  }

  #give(desk: Desk, register: StoredRegister): void {
    const value = this.#sealed.get(register)?.value;
    if (value !== undefined && isVector(value)) desk.given = mergeVectors(desk.given, value);
    desk.isUrgent = false;
    desk.givenAtMs = this.#env.clock.now();
    desk.heldBack = undefined;
  }

  /** Whoever has just begun is still catching up: their first clock would be old at once. */
  #giveAtMs({ value, givenAtMs, isUrgent }: Desk, isLeaving: boolean): number {
    if (!isVector(value) || isUrgent === true) return Number.NEGATIVE_INFINITY;
    const since = isLeaving ? givenAtMs : Math.max(givenAtMs, this.#beganAtMs);
    return since + renewEveryMs(this.#pace, this.#logCount, isLeaving);
  }

  get #logCount(): number {
    const clock = this.#desks.get("clock")?.value;
    return clock !== undefined && isVector(clock) ? clock.size : 0;
  }

  async #seal(desk: Desk, now: number): Promise<StoredRegister> {
    const value = this.#isKept(desk.topic) ? nothingRead : desk.value;
    desk.dirty = false;
    desk.sealedAtMs = now;
    desk.number++;
    desk.numbered = value;
    const plain = encodeValue(value);
    const name = await this.#sealer.keyring.registerName(topicName(desk.topic));
    const nonce = this.#env.random.bytes(12);
    const register = await sealRegister(this.#sealer, { name, number: desk.number, nonce, plain });
    this.#sealed.set(register, { desk, value });
    return register;
  }

  #merge(topic: RegisterTopic, vector: VersionVector): void {
    const desk = this.#desk(topic);
    if (!isVector(desk.value)) throw new Error(`a vector for the register ${topic.kind}`);
    const merged = mergeVectors(desk.value, vector);
    if (merged === desk.value) return;
    desk.value = merged;
    // When somebody reads is nobody's business either.
    if (this.#isKept(topic)) return;
    desk.dirty = true;
    this.#revision++;
  }

  /** It is a read mark, and others are not to know it. */
  #isKept({ kind }: RegisterTopic): boolean {
    return kind === "read" && !this.#tellsReads;
  }

  #isHeld({ kind }: RegisterTopic): boolean {
    if (kind !== "clock") return kind === "read" && this.#holdsReads;
    const isFirst = this.#routes === undefined && this.#desk({ kind }).number === 0;
    return isFirst && this.#expectsRoutes?.() === true;
  }

  #desk(topic: RegisterTopic): Desk {
    const key = topicName(topic);
    let desk = this.#desks.get(key);
    if (desk === undefined) {
      desk = {
        topic,
        value: firstValue(topic),
        numbered: firstValue(topic),
        number: 0,
        dirty: false,
        sealedAtMs: Number.NEGATIVE_INFINITY,
        heldBack: undefined,
        given: new Map(),
        givenAtMs: Number.NEGATIVE_INFINITY,
      };
      this.#desks.set(key, desk);
    }
    return desk;
  }
}
