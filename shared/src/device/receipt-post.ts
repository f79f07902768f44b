/**
 * Sends delivery and read receipts as ephemeral messages, in spaces too large to broadcast every
 * change (register-pace.ts). A member's online devices get the receipts for that member's logs.
 * This user's other devices get all read marks, to keep unread counts in sync. Each device gets at
 * most one message a second.
 *
 * Nothing is queued. A device is sent whatever is neither in the broadcast registers nor already
 * sent since it connected, so a returning device catches up immediately.
 */
import { mergeVectors, seqOf, type VersionVector } from "../clock/version-vector.ts";
import type { Env } from "../env.ts";
import { type ReceiptPart, receiptRowsMax } from "../gossip/receipt-part.ts";
import type { DocumentId, MemberId, ReplicaId } from "../id/id.ts";
import type { OwnVector, RegisterDesk } from "./register-desk.ts";
import { getOrInsert } from "../bytes/maps.ts";

/** The minimum interval between two messages to one device. */
const everyMs = 1_000;
/** All online devices confirm a message together. Jitter limits its author to this rate. */
const tellersPerSecond = 500;

/** An online device. */
export interface Addressee {
  readonly replica: ReplicaId;
  /** Changes when the device restarts, and may have forgotten earlier receipts. */
  readonly incarnation: number;
}

export interface People {
  readonly here: readonly Addressee[];
  /** The member who owns a log or device. Undefined for the own log, which needs no receipt. */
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
  /** The revision of the own registers at the last check. */
  #revision = 0;
  #isAsked = true;
  #hereCount = 0;
  #toldAtMs = Number.NEGATIVE_INFINITY;
  /** When to check for receipts to send. Undefined if nothing has changed. */
  #dueAtMs: number | undefined;

  constructor(env: Env, desk: RegisterDesk) {
    this.#env = env;
    this.#desk = desk;
  }

  /** Call when the set of online devices may have changed. */
  look(): void {
    this.#isAsked = true;
  }

  /** Resends receipts to these devices, which may have missed them. */
  tellAgain(replicas: readonly ReplicaId[]): void {
    for (const replica of replicas) this.#told.delete(replica);
    this.#isAsked = true;
  }

  /** The time may be in the past. `take` then schedules the next check. */
  wakeAtMs(): number {
    if (!this.#desk.isInLargeSpace) return Number.POSITIVE_INFINITY;
    return this.#dueAtMs ?? (this.#hasChanged ? this.#env.clock.now() : Number.POSITIVE_INFINITY);
  }

  /** Returns the messages to send now, and records them as sent. */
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

  /** Returns the rows that concern a device and were not sent to it, and records them as sent. */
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
      // The remaining rows are sent a second later.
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
  /** The rows that were not broadcast yet. */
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
