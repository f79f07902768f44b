/**
 * Who is told what of this device's delivery clock and read marks, in a space that is too large for
 * everybody to hear all of them at once (register-pace.ts): the devices that are here of the member who
 * wrote what was delivered or read hear of that member's logs, and this person's other devices of all
 * that was read, so that unread counts follow. Everything due to a device goes in one whisper, and no
 * device gets more than one a second.
 *
 *   told: what everybody can read in registers, and what a device was told since it came. All else is
 *   owed to it, once it is here.
 *
 * So nothing is queued, and whoever comes back hears at once what happened meanwhile.
 */
import { mergeVectors, seqOf, type VersionVector } from "../clock/version-vector.ts";
import type { Env } from "../env.ts";
import { type ReceiptPart, receiptRowsMax } from "../gossip/receipt-part.ts";
import type { DocumentId, MemberId, ReplicaId } from "../id/id.ts";
import type { OwnVector, RegisterDesk } from "./register-desk.ts";
import { getOrInsert } from "../bytes/maps.ts";

/** Between two whispers to one device. */
const everyMs = 1_000;
/**
 * All who are here have a message at the same moment, and its author hears of it from each: at most
 * from so many in a second.
 */
const tellersPerSecond = 500;

/** A device that is here. */
export interface Addressee {
  readonly replica: ReplicaId;
  /** Another one than before: it has begun anew, and may have forgotten what it was told. */
  readonly incarnation: number;
}

export interface People {
  readonly here: readonly Addressee[];
  /** Whose log, or device, that is; undefined for this device's own, of which others need no word. */
  readonly memberOf: (log: ReplicaId) => MemberId | undefined;
  readonly me: MemberId;
}

export interface Letter {
  readonly to: ReplicaId;
  readonly parts: readonly ReceiptPart[];
}

interface Told {
  readonly incarnation: number;
  readonly vectors: Map<DocumentId | undefined, VersionVector>;
}

export class ReceiptPost {
  readonly #env: Env;
  readonly #desk: RegisterDesk;
  readonly #told = new Map<ReplicaId, Told>();
  /** The desk's, when it was last looked through. */
  #revision = 0;
  #isAsked = true;
  #hereCount = 0;
  #toldAtMs = Number.NEGATIVE_INFINITY;
  /** When to look through it; undefined: nothing has changed. */
  #dueAtMs: number | undefined;

  constructor(env: Env, desk: RegisterDesk) {
    this.#env = env;
    this.#desk = desk;
  }

  /** Others may be here than before. */
  look(): void {
    this.#isAsked = true;
  }

  /** What these were told may not have reached them. */
  tellAgain(replicas: readonly ReplicaId[]): void {
    for (const replica of replicas) this.#told.delete(replica);
    this.#isAsked = true;
  }

  /** May be past: then `take` says when. */
  wakeAtMs(): number {
    if (!this.#desk.isInLargeSpace) return Number.POSITIVE_INFINITY;
    return this.#dueAtMs ?? (this.#hasChanged ? this.#env.clock.now() : Number.POSITIVE_INFINITY);
  }

  /** What to whisper now, counted as told. */
  take(people: () => People): readonly Letter[] {
    if (!this.#desk.isInLargeSpace) return [];
    const now = this.#env.clock.now();
    if (this.#dueAtMs === undefined) {
      if (!this.#hasChanged) return [];
      const spreadMs = (this.#hereCount * 1_000) / tellersPerSecond;
      const soonMs = now + spreadMs * this.#env.random.fraction();
      this.#dueAtMs = Math.max(soonMs, this.#toldAtMs + everyMs);
    }
    if (now < this.#dueAtMs) return [];
    this.#dueAtMs = undefined;
    this.#isAsked = false;
    this.#revision = this.#desk.revision;
    const letters = this.#write(people());
    if (letters.length > 0) this.#toldAtMs = now;
    return letters;
  }

  get #hasChanged(): boolean {
    return this.#isAsked || this.#revision !== this.#desk.revision;
  }

  #write({ here, memberOf, me }: People): readonly Letter[] {
    this.#hereCount = here.length;
    const present = new Set(here.map(({ replica }) => replica));
    for (const replica of this.#told.keys()) if (!present.has(replica)) this.#told.delete(replica);
    const news = [...this.#desk.vectors()].map((own) => newsOf(own, memberOf));
    return here.flatMap((addressee) => {
      const member = memberOf(addressee.replica);
      if (member === undefined) return [];
      const parts = this.#partsFor(addressee, news, (each) => {
        const isMine = member === me && each.document !== undefined;
        return isMine ? each.all : (each.byMember.get(member) ?? []);
      });
      return parts.length === 0 ? [] : [{ to: addressee.replica, parts }];
    });
  }

  /** What of the news concerns a device and it was not told, counted as told. */
  #partsFor(
    { replica, incarnation }: Addressee,
    news: readonly News[],
    concerns: (news: News) => readonly Row[],
  ): readonly ReceiptPart[] {
    let told = this.#told.get(replica);
    if (told?.incarnation !== incarnation) {
      told = { incarnation, vectors: new Map() };
      this.#told.set(replica, told);
    }
    const parts: ReceiptPart[] = [];
    let room = receiptRowsMax;
    for (const each of news) {
      const { document } = each;
      const known = told.vectors.get(document) ?? none;
      const rows = concerns(each).filter(([log, seq]) => seq > seqOf(known, log));
      // The rest goes a second later.
      if (rows.length > room) this.#isAsked = true;
      const vector = new Map(rows.slice(0, room));
      if (vector.size === 0) continue;
      room -= vector.size;
      parts.push({ document, vector });
      told.vectors.set(document, mergeVectors(known, vector));
    }
    return parts;
  }
}

type Row = readonly [log: ReplicaId, seq: number];

interface News {
  readonly document: DocumentId | undefined;
  /** What not everybody can read yet. */
  readonly all: readonly Row[];
  readonly byMember: ReadonlyMap<MemberId, readonly Row[]>;
}

const none: VersionVector = new Map();

function newsOf({ document, vector, given }: OwnVector, memberOf: People["memberOf"]): News {
  const all = [...vector].filter(([log, seq]) => seq > seqOf(given, log));
  const byMember = new Map<MemberId, Row[]>();
  for (const row of all) {
    const member = memberOf(row[0]);
    if (member === undefined) continue;
    getOrInsert(byMember, member, () => []).push(row);
  }
  return { document, all, byMember };
}
