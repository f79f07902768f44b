/**
 * The decrypted registers of all devices. A register is a signed value that a device publishes
 * outside its log, such as its profile, its delivery clock (the entries it has received) or a read
 * mark (those it has read). Receipts that arrive sooner as unstored messages are merged in. Values
 * only move forward, so a restored device or relay cannot make a receipt regress.
 */
import type { Memo } from "../bytes/memo.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { mergeVectors, type VersionVector } from "../clock/version-vector.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import { mergeParts, type ReceiptPart } from "../gossip/receipt-part.ts";
import type { DocumentId, EpochId, RegisterName, ReplicaId } from "../id/id.ts";
import type { Plain } from "../log/plain.ts";
import { parseRegister } from "../log/register.ts";
import type { StoredRegister } from "../log/store.ts";
import { decodeHandovers, type Handover } from "../space/handover-format.ts";
import type { Profile } from "../space/member.ts";
import {
  alwaysShared,
  decodeSharedHistoryRef,
  decodeIntroduction,
  decodeItems,
  decodeProfile,
  decodeReceipts,
  decodeSharing,
  decodeVectorRegister,
  type SharedHistoryRef,
  laterSharing,
  type Sharing,
} from "./register-values.ts";
import { decodeNotice, noNotice, type Published, type SnapshotNotice } from "./snapshot/notice.ts";
import { decryptCached } from "./decrypt-cached.ts";
import { isAddressed } from "../log/addressed.ts";

/** The subject of a register. Its name on the wire is opaque without the space's keys. */
export type RegisterTopic =
  | { readonly kind: "clock" }
  | { readonly kind: "read"; readonly document: DocumentId }
  | { readonly kind: "profile" }
  | { readonly kind: "photo" }
  | { readonly kind: "receipts" }
  | { readonly kind: "snapshot" }
  /** Note history, shared for devices that join later. */
  | { readonly kind: "past" }
  /** Keys of conversations, for other members' devices. */
  | { readonly kind: "handovers" }
  /** Old content keys. The leader reads them from the stored registers, not from this board. */
  | { readonly kind: "keys"; readonly page: number }
  /** Web Push preferences. */
  | { readonly kind: "push" }
  /** The identity of a read-only member. */
  | { readonly kind: "introduction" }
  /** Names of the protocol extensions that a device supports. */
  | { readonly kind: "features" };

interface HeldItems {
  readonly number: number;
  readonly items: readonly Uint8Array[];
}

export const topicName = (topic: RegisterTopic): string => {
  if (topic.kind === "keys") return `keys/${topic.page}`;
  return topic.kind === "read" ? `read/${topic.document}` : topic.kind;
};

export const topicOfPart = ({ document }: ReceiptPart): RegisterTopic =>
  document === undefined ? { kind: "clock" } : { kind: "read", document };

/** Pairs each topic with its name on the wire. */
export const namesOf = (keyring: Keyring, topics: readonly RegisterTopic[]) =>
  Promise.all(
    topics.map(async (topic) => [await keyring.registerName(topicName(topic)), topic] as const),
  );

export interface HeldHandovers {
  readonly number: number;
  readonly handovers: readonly Handover[];
}

export interface HeldNoteHistory extends SharedHistoryRef {
  readonly number: number;
}

/** A read-only member's self-introduction. */
export interface HeldIntroduction {
  readonly number: number;
  /** The replica's public key. A read-only member has no log that would carry it. */
  readonly publicKey: Uint8Array;
  readonly plain: Plain;
}

const none: VersionVector = new Map();

const missingKeysMax = 256;

export class RegisterValues {
  /** Whether a replica's verdicts on snapshots count. Those of read-only members do not. */
  hasVoice: (replica: ReplicaId) => boolean = () => true;
  /** Web Push preferences, still encoded and padded. */
  readonly pushes = new Map<ReplicaId, { readonly number: number; readonly plain: Uint8Array }>();
  /** Profile photos, likewise. */
  readonly photos: RegisterValues["pushes"] = new Map();
  readonly features = new Map<ReplicaId, HeldItems>();
  /** The ids of keys that were missing when a register needed them. */
  readonly missingKeys = new Set<EpochId>();

  readonly #keyring: Keyring;
  readonly #topics = new Map<RegisterName, RegisterTopic>();
  readonly #clocks = new Map<ReplicaId, VersionVector>();
  /** The read marks of every known document. */
  readonly #marks = new Map<DocumentId, Map<ReplicaId, VersionVector>>();
  readonly #profiles = new Map<ReplicaId, Profile>();
  readonly #sharing = new Map<ReplicaId, Sharing & { readonly number: number }>();
  readonly #handovers = new Map<ReplicaId, HeldHandovers>();
  readonly #introductions = new Map<ReplicaId, HeldIntroduction>();
  readonly #notices = new Map<ReplicaId, { number: number; notice: SnapshotNotice }>();
  readonly #histories = new Map<ReplicaId, HeldNoteHistory>();
  /** Registers of topics that are not known yet, by their opaque name. */
  readonly #unnamed = new Map<RegisterName, Map<ReplicaId, StoredRegister>>();

  constructor(keyring: Keyring) {
    this.#keyring = keyring;
  }

  /**
   * Registers topics, and decrypts the registers that waited for them. Names are opaque, so a
   * document's marks are unreadable until then.
   */
  async know(topics: readonly RegisterTopic[]): Promise<void> {
    const opening = [];
    for (const [name, topic] of await namesOf(this.#keyring, topics)) {
      if (this.#topics.has(name)) continue;
      this.#topics.set(name, topic);
      if (topic.kind === "read") this.#track(topic.document);
      for (const register of this.#unnamed.get(name)?.values() ?? []) {
        const opened = decryptRegister(this.#keyring, register.bytes);
        opening.push(opened.then((plain) => ({ register, topic, plain })));
      }
      this.#unnamed.delete(name);
    }
    // Decrypt in parallel, because page load waits for every member's registers.
    for (const { register, topic, plain } of await Promise.all(opening)) {
      if (plain instanceof Uint8Array) this.#read(register, topic, plain);
    }
  }

  /** Adds a verified register. False if it has nothing new, or cannot be read yet. */
  async take(register: StoredRegister, memo?: Memo): Promise<boolean> {
    if (isAddressed(register))
      return (await this.takeAddressed(register.replica, [register])).length > 0;
    const topic = this.#topics.get(register.name);
    if (topic === undefined) {
      const waiting = this.#unnamed.get(register.name) ?? new Map<ReplicaId, StoredRegister>();
      const { number = Number.NEGATIVE_INFINITY } = waiting.get(register.replica) ?? {};
      if (register.number >= number) waiting.set(register.replica, register);
      this.#unnamed.set(register.name, waiting);
      return false;
    }
    // Do not cache handed-over keys, which must not outlast their register.
    const plain = await this.#open(register, topic.kind === "handovers" ? undefined : memo);
    return plain !== undefined && this.#read(register, topic, plain);
  }

  #open(register: StoredRegister, memo: Memo | undefined): Promise<Uint8Array | undefined> {
    return decryptCached(this.#keyring, register, memo, () => this.#noteMissingKey(register.bytes));
  }

  #noteMissingKey(bytes: Uint8Array): void {
    const parsed = parseRegister(bytes);
    if (!isMalformed(parsed) && this.missingKeys.size < missingKeysMax)
      this.missingKeys.add(parsed.epoch);
  }

  /** Takes in one replica's verified addressed registers, and returns the topics that changed. */
  async takeAddressed(
    replica: ReplicaId,
    registers: readonly StoredRegister[],
    memo?: Memo,
  ): Promise<readonly RegisterTopic[]> {
    const opened = await Promise.all(registers.map((register) => this.#open(register, memo)));
    const decoded = opened.map((plain) => (plain === undefined ? [] : decodeReceipts(plain)));
    const parts = mergeParts(decoded.flatMap((each) => (isMalformed(each) ? [] : each)));
    for (const { document } of parts) if (document !== undefined) this.#track(document);
    return parts.filter((part) => this.takePart(replica, part)).map(topicOfPart);
  }

  #track(document: DocumentId): void {
    if (!this.#marks.has(document)) this.#marks.set(document, new Map());
  }

  /**
   * Merges part of a replica's clock or read mark. False if it has nothing new or the document is
   * unknown; the full register repeats it later.
   */
  takePart(replica: ReplicaId, { document, vector }: ReceiptPart): boolean {
    const vectors = document === undefined ? this.#clocks : this.#marks.get(document);
    return vectors !== undefined && merge(vectors, replica, vector);
  }

  clock(replica: ReplicaId): VersionVector {
    return this.#clocks.get(replica) ?? none;
  }

  readMark(document: DocumentId, replica: ReplicaId): VersionVector {
    return this.#marks.get(document)?.get(replica) ?? none;
  }

  /** Replicas that have published a mark for the document. */
  readers(document: DocumentId): ReadonlyMap<ReplicaId, VersionVector> {
    return this.#marks.get(document) ?? new Map();
  }

  profile(replica: ReplicaId): Profile | undefined {
    return this.#profiles.get(replica);
  }

  /** Whether the member who owns these devices shares read receipts. */
  sharesReads(replicas: readonly ReplicaId[]): boolean {
    return replicas
      .map((replica): Sharing => this.#sharing.get(replica) ?? alwaysShared)
      .reduce(laterSharing, alwaysShared).shares;
  }

  get handovers(): ReadonlyMap<ReplicaId, HeldHandovers> {
    return this.#handovers;
  }

  get introductions(): ReadonlyMap<ReplicaId, HeldIntroduction> {
    return this.#introductions;
  }

  /**
   * Each replica's offer of, verdict on or request for a snapshot. Only the last without a voice.
   */
  get notices(): ReadonlyMap<ReplicaId, SnapshotNotice> {
    return new Map(
      [...this.#notices].map(([replica, { notice }]) => [
        replica,
        this.hasVoice(replica) ? notice : { ...noNotice, wants: notice.wants },
      ]),
    );
  }

  /** The snapshot that each replica has published, whether or not it still has a voice. */
  get snapshots(): ReadonlyMap<ReplicaId, Published> {
    return new Map(
      [...this.#notices].flatMap(([replica, { notice }]) =>
        notice.published === undefined ? [] : [[replica, notice.published]],
      ),
    );
  }

  /** The note history that each replica shares. */
  get pasts(): ReadonlyMap<ReplicaId, HeldNoteHistory> {
    return this.#histories;
  }

  /** Whether the replica's snapshot notice has arrived in version `number` or later. */
  hasNotice(replica: ReplicaId, number: number): boolean {
    return (this.#notices.get(replica)?.number ?? Number.NEGATIVE_INFINITY) >= number;
  }

  #read(register: StoredRegister, topic: RegisterTopic, plain: Uint8Array): boolean {
    const { replica, number } = register;
    if (topic.kind === "profile") {
      const name = decodeProfile(plain);
      if (isMalformed(name)) return false;
      const before = this.#profiles.get(replica);
      if (before !== undefined && before.number >= number) return false;
      this.#profiles.set(replica, { number, name });
      return before?.name !== name;
    }
    if (topic.kind === "receipts") {
      const sharing = decodeSharing(plain);
      const before = this.#sharing.get(replica);
      if (isMalformed(sharing) || (before !== undefined && before.number >= number)) return false;
      this.#sharing.set(replica, { number, ...sharing });
      return true;
    }
    if (topic.kind === "snapshot") {
      const notice = decodeNotice(plain);
      const before = this.#notices.get(replica);
      if (isMalformed(notice) || (before !== undefined && before.number >= number)) return false;
      this.#notices.set(replica, { number, notice });
      return true;
    }
    if (topic.kind === "past") {
      const handedOn = decodeSharedHistoryRef(plain);
      const before = this.#histories.get(replica);
      if (isMalformed(handedOn) || (before !== undefined && before.number >= number)) return false;
      this.#histories.set(replica, { number, ...handedOn });
      return true;
    }
    if (topic.kind === "push" || topic.kind === "photo") {
      const held = topic.kind === "push" ? this.pushes : this.photos;
      if ((held.get(replica)?.number ?? -1) >= number) return false;
      held.set(replica, { number, plain });
      return true;
    }
    if (topic.kind === "features") {
      const items = decodeItems(plain);
      if (isMalformed(items) || (this.features.get(replica)?.number ?? -1) >= number) return false;
      this.features.set(replica, { number, items });
      return true;
    }
    if (topic.kind === "handovers") {
      const handovers = decodeHandovers(plain);
      const before = this.#handovers.get(replica);
      if (isMalformed(handovers) || (before !== undefined && before.number >= number)) return false;
      this.#handovers.set(replica, { number, handovers });
      return true;
    }
    if (topic.kind === "introduction") {
      const introduction = decodeIntroduction(plain);
      const before = this.#introductions.get(replica);
      if (isMalformed(introduction) || (before?.number ?? -1) >= number) return false;
      const { publicKey } = register;
      this.#introductions.set(replica, { number, publicKey, plain: introduction });
      return true;
    }
    const vector = decodeVectorRegister(plain);
    if (isMalformed(vector)) return false;
    const document = topic.kind === "read" ? topic.document : undefined;
    return this.takePart(replica, { document, vector });
  }
}

function merge(
  vectors: Map<ReplicaId, VersionVector>,
  replica: ReplicaId,
  vector: VersionVector,
): boolean {
  const before = vectors.get(replica) ?? none;
  const after = mergeVectors(before, vector);
  vectors.set(replica, after);
  return after !== before;
}
