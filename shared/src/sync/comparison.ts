/**
 * How two parties find out what the other one holds: a digest each, and whole lists of logs and registers
 * where these differ. Whoever is sent a list answers with their own, once in a round. Either side may
 * begin a round: after a silence, when something was lost, when a log was taken apart.
 *
 *   digest ──equal──▶ known        digest ──differs──▶ lists ──the last page──▶ known
 */
import { SparseMap } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import type { RegisterName, ReplicaId } from "../id/id.ts";
import type { Frame, HeadRow, VersionRow } from "../protocol/messages.ts";
import type { BranchWords } from "./branch-words.ts";
import type { Cursors } from "./cursors.ts";
import { pages, Pages } from "./pages.ts";
import type { Sending } from "./sending.ts";
import type { Session, SessionOwner } from "./session.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;

/** What of theirs was listed. */
export type Listed =
  /** They hold what we hold: nobody lists anything. */
  | { readonly kind: "equal"; readonly what: "heads" | "versions" }
  | { readonly kind: "heads"; readonly rows: readonly HeadRow[]; readonly isComplete: boolean }
  | {
      readonly kind: "versions";
      readonly rows: readonly VersionRow[];
      readonly isComplete: boolean;
    };

export interface ComparisonOptions {
  readonly session: Session;
  readonly owner: SessionOwner;
  readonly cursors: Cursors;
  readonly sending: Sending;
  readonly branches: BranchWords;
}

/** A round that the other party begins is answered with lists at most so often. */
const roundMs = 5_000;

export class Comparison {
  readonly #options: ComparisonOptions;
  /** Since when this round goes on: they may begin the next one a while later. */
  #roundAtMs = Number.NEGATIVE_INFINITY;
  /** They asked too soon, or a fork may be seen by now: we begin a round then. */
  #dueAtMs = Number.POSITIVE_INFINITY;
  #sentHeads = false;
  #listsWanted = 0;
  #listAtMs = Number.POSITIVE_INFINITY;
  #hasAskedAgain = false;
  /** Ours are due, and held back. */
  #owesHeads = false;
  #sentDigest: Uint8Array | undefined;
  #hearsRegisters = false;
  #sentVersions = false;
  /** Their whole list of registers was answered in this round. */
  #heardVersions = false;
  readonly #headsPages = new Pages();
  readonly #versionsPages = new Pages();
  /** What they list of own logs, until the entry was read to compare it: it may have to be mended first. */
  readonly #unchecked = new SparseMap<ReplicaId, HeadRow>();

  constructor(options: ComparisonOptions) {
    this.#options = options;
  }

  /** When to begin a round. */
  get dueAtMs(): number {
    return Math.min(this.#dueAtMs, this.#listAtMs);
  }

  /** Their registers were compared with ours, or are about to be. */
  get hearsRegisters(): boolean {
    return this.#hearsRegisters;
  }

  close(): void {
    this.#unchecked.clear();
  }

  /** Says our digests: whoever sees a difference answers with lists. */
  begin(): void {
    const { session, owner } = this.#options;
    const { holdings } = owner;
    this.#beginRound(Number.NEGATIVE_INFINITY);
    const [logs, registers] = [holdings.logDigest(), holdings.registerDigest()];
    session.connection.send({ type: "digest", space: session.mySpace, logs, registers });
    this.#sentDigest = logs.slice();
    // An equal digest gets no reply, but a list does.
    if (this.#listsWanted > 0 || this.#awaitsConfirmation()) this.#sendHeads();
    if (this.#listsWanted === 0) return;
    this.#listsWanted--;
    this.#listAtMs = this.#listsWanted > 0 ? this.#nowMs() + 4 * roundMs : Number.POSITIVE_INFINITY;
  }

  /** After a disk failure, a relay can hold an own entry that it never acknowledged. */
  #awaitsConfirmation(): boolean {
    const { session, owner } = this.#options;
    if (!session.withRelay || !session.isFollowing) return false;
    return [...owner.holdings.logs.values()].some(
      ({ replica, to }) => owner.isOwn(replica) && session.storedTo(replica) < to,
    );
  }

  /** Makes them list their logs in the next rounds, even if they hold the same as we do. */
  askForLists(rounds: number): void {
    this.#listsWanted = Math.max(this.#listsWanted, rounds);
    this.#listAtMs = Math.min(this.#listAtMs, this.#nowMs() + roundMs);
  }

  /** Begins a round as soon as they answer one. */
  beginSoon(): void {
    const atMs = Math.max(this.#nowMs(), this.#roundAtMs + roundMs);
    this.#dueAtMs = Math.min(this.#dueAtMs, atMs);
  }

  /** Begins a round after a pause, so that a failing store is not retried in a loop. */
  beginLater(): void {
    this.#dueAtMs = Math.min(this.#dueAtMs, this.#nowMs() + 2 * roundMs);
  }

  /** Lists are sent, and answered, once in a round. */
  #beginRound(nowMs: number): void {
    this.#roundAtMs = nowMs;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
    this.#sentHeads = false;
    this.#sentVersions = false;
    this.#heardVersions = false;
  }

  onDigest(frame: Of<"digest">): void {
    const { session, owner } = this.#options;
    const { holdings } = owner;
    this.#hearsRegisters = true;
    const now = this.#nowMs();
    // They may ask at any time: they know what they have lost. Lists are long, so not all the time.
    if (now >= this.#roundAtMs + roundMs) this.#beginRound(now);
    else this.#dueAtMs = this.#roundAtMs + roundMs;
    if (equalBytes(frame.logs, holdings.logDigest())) {
      this.#allAgree();
      session.follow();
      owner.onListed(session, { kind: "equal", what: "heads" });
    } else if (this.#sentDigest !== undefined && equalBytes(frame.logs, this.#sentDigest)) {
      // Our logs grew since our digest. They see no difference, so they will never list first.
      this.#sendHeads(false);
    } else this.#sendHeads();
    if (equalBytes(frame.registers, holdings.registerDigest())) {
      owner.onListed(session, { kind: "equal", what: "versions" });
    } else this.#sendVersions();
  }

  #allAgree(): void {
    const { owner, cursors, sending } = this.#options;
    const { holdings } = owner;
    for (const replica of cursors.logs) {
      if (holdings.head(replica) === undefined) this.#theyList(replica, 0, 0);
    }
    for (const { replica, to } of holdings.logs.values()) {
      this.forget(replica);
      cursors.listed(replica);
      cursors.of(replica).theirs = to;
      cursors.agree(replica, to);
      sending.landed(replica, to);
    }
  }

  #nowMs(): number {
    return this.#options.session.connection.env.clock.now();
  }

  // Logs

  /** What is held here may be said now. */
  tellHeads(): void {
    if (!this.#owesHeads) return;
    this.#owesHeads = false;
    this.#sendHeads();
  }

  /** Logs have leapt here, by a snapshot: by our last list they would send nothing until the next round. */
  listAnew(): void {
    if (!this.#sentHeads && !this.#options.session.isFollowing) return;
    this.#sentHeads = false;
    this.#sendHeads();
  }

  #sendHeads(mayHoldBack = true): void {
    if (this.#sentHeads) return;
    const { session, owner, branches } = this.#options;
    if (mayHoldBack && owner.holdsBack) {
      this.#owesHeads = true;
      return;
    }
    this.#sentHeads = true;
    const held = [...owner.holdings.logs.values()].filter((head) => branches.isHeard(head));
    for (const head of held) branches.tell(head);
    for (const heads of pages(held, byReplica)) {
      // `since` all zeros: a complete list, in as many frames as it takes.
      const since = new Uint8Array(16);
      session.connection.send({ type: "heads", space: session.mySpace, since, heads });
    }
  }

  onHeads(rows: readonly HeadRow[]): void {
    const { session, owner, cursors } = this.#options;
    // Whoever lists expects our list too; a difference may be known to one side only by then.
    this.#sendHeads();
    const listed = new Set(rows.map(byReplica));
    const inPage = this.#headsPages.next(rows, byReplica);
    for (const row of rows) this.#onHead(row);
    // What a complete list leaves out is not held there, whatever was sent before.
    for (const replica of cursors.logs) {
      if (!listed.has(replica) && inPage(replica)) this.#theyList(replica, 0, 0);
    }
    const more = rows.filter(({ replica, to }) => to > owner.holdings.to(replica));
    const isComplete = this.#headsPages.complete;
    if (isComplete) session.follow();
    owner.onListed(session, { kind: "heads", rows, isComplete });
    if (more.length > 0) {
      owner.onTheyHoldMore(session, more);
      session.lacks(more);
    }
  }

  #onHead(row: HeadRow): void {
    const { replica, from, to, hash } = row;
    const { session, owner, cursors } = this.#options;
    const ours = owner.holdings.head(replica);
    this.#theyList(replica, to, Math.min(to, ours?.to ?? 0));
    cursors.of(replica).theirFrom = from;
    if (ours?.to === to) {
      if (equalBytes(ours.hash, hash)) cursors.agree(replica, to);
      else session.forked(replica, to, hash.slice());
    } else if (to > 0 && owner.isOwn(replica)) {
      this.#unchecked.set(replica, { ...row, hash: hash.slice() });
      this.#check(replica);
    }
  }

  #theyList(replica: ReplicaId, to: number, sent: number): void {
    this.forget(replica);
    this.#options.cursors.listed(replica);
    this.#options.sending.theyHold(replica, to, sent);
  }

  /** People are told how far their own words have come: by the hash of the very entry, not by its seq. */
  #check(replica: ReplicaId): void {
    const { session, owner, cursors } = this.#options;
    const row = this.#unchecked.get(replica);
    if (row === undefined || row.to > owner.holdings.to(replica)) return;
    const { to, hash } = row;
    // A snapshot has replaced the entry that they listed, so only a newer list can be checked.
    if (to < (owner.holdings.head(replica)?.from ?? 1) - 1) {
      if (!this.#hasAskedAgain) this.askForLists(1);
      this.#hasAskedAgain = true;
      return;
    }
    const compared = ([ours]: readonly Uint8Array[]): void => {
      // They may have said something else since.
      if (ours === undefined || this.#unchecked.get(replica) !== row) return;
      this.#unchecked.delete(replica);
      if (!equalBytes(ours, hash)) return session.forked(replica, to, hash);
      const cursor = cursors.of(replica);
      cursor.stored = Math.max(cursor.stored, to);
      owner.onStored(session, replica, to);
    };
    // What is damaged is mended first.
    owner.effects.start(owner.hashes(replica, to, to), compared, () => {});
  }

  /** How much of an own log their list will confirm once its hash has been compared. */
  listedTo(replica: ReplicaId): number {
    return this.#unchecked.get(replica)?.to ?? 0;
  }

  /** More of a log is held, or can be read, here. */
  grew(replica: ReplicaId): void {
    this.#check(replica);
  }

  /** What they listed of the log holds no more. */
  forget(replica: ReplicaId): void {
    this.#unchecked.delete(replica);
  }

  // Registers

  #sendVersions(): void {
    if (this.#sentVersions) return;
    this.#sentVersions = true;
    const { session, owner } = this.#options;
    const rows: VersionRow[] = [];
    for (const register of owner.holdings.registers) {
      const { replica, name, number } = register;
      rows.push({ replica, name, number, hash8: register.bodyHash.subarray(0, 8) });
    }
    for (const page of pages(rows, byRegister)) {
      session.connection.send({ type: "versions", space: session.mySpace, rows: page });
    }
  }

  onVersions(rows: readonly VersionRow[]): void {
    const { session, owner } = this.#options;
    this.#sendVersions();
    if (this.#heardVersions) return;
    const theirs = new Map(rows.map((row) => [byRegister(row), row]));
    const inPage = this.#versionsPages.next(rows, byRegister);
    this.#heardVersions = this.#versionsPages.complete;
    owner.onListed(session, { kind: "versions", rows, isComplete: this.#heardVersions });
    for (const register of owner.holdings.registers) {
      const key = byRegister(register);
      if (!inPage(key)) continue;
      const row = theirs.get(key);
      const known =
        row !== undefined &&
        (row.number > register.number ||
          (row.number === register.number &&
            equalBytes(row.hash8, register.bodyHash.subarray(0, 8))));
      if (!known) session.sendRegister(register);
    }
  }
}

const byReplica = (row: { readonly replica: ReplicaId }): string => row.replica;
const byRegister = (row: { readonly replica: ReplicaId; readonly name: RegisterName }): string =>
  `${row.replica}/${row.name}`;
