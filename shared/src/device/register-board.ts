/**
 * What everybody's registers say: delivery clocks, read marks, profiles, whether read marks are told and
 * notices of snapshots by replica, opened once as they come in, and parts of them that came ahead as whispers. Values only grow (vectors merge, newer profiles replace), so what receipts read
 * here never goes back, whatever a restored device or relay publishes.
 */
import { toHex } from "../bytes/bytes.ts";
import type { Memo } from "../bytes/memo.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { mergeVectors, type VersionVector } from "../clock/version-vector.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { openRegister } from "../crypto/sealed-register.ts";
import type { ReceiptPart } from "../gossip/receipt-part.ts";
import type { DocumentId, RegisterName, ReplicaId } from "../id/id.ts";
import type { Plain } from "../log/plain.ts";
import type { StoredRegister } from "../log/store.ts";
import { decodeHandovers, type Handover } from "../space/handover.ts";
import type { Profile } from "../space/member.ts";
import {
  alwaysShared,
  decodeHandedOn,
  decodeIntroduction,
  decodeItems,
  decodeProfile,
  decodeReceipts,
  decodeSharing,
  decodeVectorRegister,
  type HandedOn,
  laterSharing,
  type Sharing,
} from "./register-values.ts";
import { decodeNotice, noNotice, type SnapshotNotice } from "./snapshot/notice.ts";
import { isAddressed } from "../log/addressed.ts";

/** What a register is about; its name on the wire tells only those who hold the space's keys. */
export type RegisterTopic =
  | { readonly kind: "clock" }
  | { readonly kind: "read"; readonly document: DocumentId }
  | { readonly kind: "profile" }
  | { readonly kind: "receipts" }
  | { readonly kind: "snapshot" }
  /** What notes said earlier, for devices that come later. */
  | { readonly kind: "past" }
  /** Keys of conversations, for other members' devices. */
  | { readonly kind: "handovers" }
  /** Old content keys. The leader reads them from the stored registers, not from this board. */
  | { readonly kind: "keys"; readonly page: number }
  /** Web Push preferences. */
  | { readonly kind: "push" }
  /** Who somebody is who may only read. */
  | { readonly kind: "introduction" }
  /** Names of the protocol extensions that a device supports. */
  | { readonly kind: "features" };

interface HeldItems {
  /** The register's. */
  readonly number: number;
  readonly items: readonly Uint8Array[];
}

export const topicName = (topic: RegisterTopic): string => {
  if (topic.kind === "keys") return `keys/${topic.page}`;
  return topic.kind === "read" ? `read/${topic.document}` : topic.kind;
};

export const topicOfPart = ({ document }: ReceiptPart): RegisterTopic =>
  document === undefined ? { kind: "clock" } : { kind: "read", document };

/** Each of them with its name on the wire. */
export const namesOf = (keyring: Keyring, topics: readonly RegisterTopic[]) =>
  Promise.all(
    topics.map(async (topic) => [await keyring.registerName(topicName(topic)), topic] as const),
  );

export interface HeldHandovers {
  /** The register's. */
  readonly number: number;
  readonly handovers: readonly Handover[];
}

export interface HeldPast extends HandedOn {
  /** The register's. */
  readonly number: number;
}

/** What somebody who may only read says of themselves. */
export interface HeldIntroduction {
  /** The register's. */
  readonly number: number;
  /** Of the replica: there is no log that would show it. */
  readonly publicKey: Uint8Array;
  readonly plain: Plain;
}

const none: VersionVector = new Map();

export class RegisterBoard {
  /** Whether what a replica finds of others' snapshots counts: not of who may only read. */
  hasVoice: (replica: ReplicaId) => boolean = () => true;
  /** Web Push preferences, still encoded and padded. */
  readonly pushes = new Map<ReplicaId, { readonly number: number; readonly plain: Uint8Array }>();
  readonly features = new Map<ReplicaId, HeldItems>();

  readonly #keyring: Keyring;
  readonly #topics = new Map<RegisterName, RegisterTopic>();
  readonly #clocks = new Map<ReplicaId, VersionVector>();
  /** Of every document that we have heard of. */
  readonly #marks = new Map<DocumentId, Map<ReplicaId, VersionVector>>();
  readonly #profiles = new Map<ReplicaId, Profile>();
  readonly #sharing = new Map<ReplicaId, Sharing & { readonly number: number }>();
  readonly #handovers = new Map<ReplicaId, HeldHandovers>();
  readonly #introductions = new Map<ReplicaId, HeldIntroduction>();
  readonly #notices = new Map<ReplicaId, { number: number; notice: SnapshotNotice }>();
  readonly #pasts = new Map<ReplicaId, HeldPast>();
  /** Read marks of documents we have not heard of yet, by their opaque name. */
  readonly #unnamed = new Map<RegisterName, Map<ReplicaId, StoredRegister>>();

  constructor(keyring: Keyring) {
    this.#keyring = keyring;
  }

  /** Names are opaque: a document's marks can be read once the document is known. */
  async know(topics: readonly RegisterTopic[]): Promise<void> {
    const opening = [];
    for (const [name, topic] of await namesOf(this.#keyring, topics)) {
      if (this.#topics.has(name)) continue;
      this.#topics.set(name, topic);
      if (topic.kind === "read") this.#track(topic.document);
      for (const register of this.#unnamed.get(name)?.values() ?? []) {
        const opened = openRegister(this.#keyring, register.bytes);
        opening.push(opened.then((plain) => ({ register, topic, plain })));
      }
      this.#unnamed.delete(name);
    }
    // All at once: a page that opens waits for those of every member.
    for (const { register, topic, plain } of await Promise.all(opening)) {
      if (plain instanceof Uint8Array) this.#read(register, topic, plain);
    }
  }

  /** Takes in a verified register. False if it says nothing new, or nothing we can read (yet). */
  async take(register: StoredRegister, memo?: Memo): Promise<boolean> {
    if (isAddressed(register)) return (await this.takeAddressed(register)).length > 0;
    const topic = this.#topics.get(register.name);
    if (topic === undefined) {
      const waiting = this.#unnamed.get(register.name) ?? new Map<ReplicaId, StoredRegister>();
      const { number = Number.NEGATIVE_INFINITY } = waiting.get(register.replica) ?? {};
      if (register.number >= number) waiting.set(register.replica, register);
      this.#unnamed.set(register.name, waiting);
      return false;
    }
    const { replica, name, number, bodyHash, bytes } = register;
    const open = async (): Promise<Uint8Array | undefined> => {
      const opened = await openRegister(this.#keyring, bytes);
      return opened instanceof Uint8Array ? opened : undefined;
    };
    // Keys must not outlast their register.
    const cache = topic.kind === "handovers" ? undefined : memo;
    const plain = await (cache?.get([replica, name, number, toHex(bodyHash)].join(), open) ??
      open());
    return plain !== undefined && this.#read(register, topic, plain);
  }

  /** Takes in a verified addressed register, and returns the topics that it has changed. */
  async takeAddressed({ replica, bytes }: StoredRegister): Promise<readonly RegisterTopic[]> {
    const plain = await openRegister(this.#keyring, bytes);
    const parts = plain instanceof Uint8Array ? decodeReceipts(plain) : [];
    if (isMalformed(parts)) return [];
    for (const { document } of parts) if (document !== undefined) this.#track(document);
    return parts.filter((part) => this.takePart(replica, part)).map(topicOfPart);
  }

  #track(document: DocumentId): void {
    if (!this.#marks.has(document)) this.#marks.set(document, new Map());
  }

  /**
   * Takes in what a replica whispered of its clock, or of its mark for a document. False if that says
   * nothing new, or nobody here has heard of the document: the register tells it again.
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

  /** Whether the person whose devices these are tells what they have read. */
  sharesReads(replicas: readonly ReplicaId[]): boolean {
    return replicas
      .map((replica): Sharing => this.#sharing.get(replica) ?? alwaysShared)
      .reduce(laterSharing, alwaysShared).shares;
  }

  /** What each replica hands over. */
  get handovers(): ReadonlyMap<ReplicaId, HeldHandovers> {
    return this.#handovers;
  }

  /** Of those who may only read. */
  get introductions(): ReadonlyMap<ReplicaId, HeldIntroduction> {
    return this.#introductions;
  }

  /** What each replica says of snapshots: of who has no voice, whether they lack something. */
  get notices(): ReadonlyMap<ReplicaId, SnapshotNotice> {
    return new Map(
      [...this.#notices].map(([replica, { notice }]) => [
        replica,
        this.hasVoice(replica) ? notice : { ...noNotice, wants: notice.wants },
      ]),
    );
  }

  /** What each replica hands on of the past of notes. */
  get pasts(): ReadonlyMap<ReplicaId, HeldPast> {
    return this.#pasts;
  }

  /** Whether this, or something newer, of what that replica says of snapshots has come. */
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
      const handedOn = decodeHandedOn(plain);
      const before = this.#pasts.get(replica);
      if (isMalformed(handedOn) || (before !== undefined && before.number >= number)) return false;
      this.#pasts.set(replica, { number, ...handedOn });
      return true;
    }
    if (topic.kind === "push") {
      if ((this.pushes.get(replica)?.number ?? -1) >= number) return false;
      this.pushes.set(replica, { number, plain });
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
