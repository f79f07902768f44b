/**
 * What devices tell each other of entries and registers that are not their own. A relay pushes everything;
 * between devices that would be as many copies as there are neighbours. So each says in a few bytes what it
 * has got, and who still lacks it a moment later asks one of those who have it, and is sent that log from
 * then on: a tree grows for each author by itself, as in Plumtree (Leitão, Pereira and Rodrigues, SRDS 2007).
 *
 * Invariants:
 *  1. What came from them, what is pushed to them and what they have written themselves is no news to them.
 *  2. Nothing is asked for before it had time to come from its author or a relay.
 */
import { compareBytes, equalBytes } from "../bytes/bytes.ts";
import type { RegisterName, ReplicaId } from "../id/id.ts";
import type { StoredRegister } from "../log/store.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame, HeadRow, VersionRow } from "../protocol/messages.ts";
import type { BranchWords } from "./branch-words.ts";
import type { Cursors } from "./cursors.ts";
import type { Session, SessionOwner } from "./session.ts";

export interface NewsOptions {
  readonly session: Session;
  readonly owner: SessionOwner;
  readonly cursors: Cursors;
  readonly branches: BranchWords;
}

/** So long news is gathered: somebody who types makes an entry more often. */
const gatherMs = 250;
/** A relay mostly gets it from its author. If not, it sees by a digest that something is lacking, and asks. */
const relayPatienceMs = 3_000;
/** What is told of is on its way from its author, mostly. Not the same for all, so that one asks first. */
const patienceMsMin = 300;
const patienceMsMax = 900;
/** Another was asked for it, mostly, and may never send it: then it is this one's turn. */
const askAgainMs = 5_000;
/** Who is told of more at a time hears the rest by the next comparison. */
const lackedMax = 4 * limits.newsMax;

type RegisterKey = Pick<StoredRegister, "replica" | "name">;

export class News {
  readonly #options: NewsOptions;
  /** Logs that have grown here, and registers that are newer, since they were told. */
  readonly #grown = new Set<ReplicaId>();
  readonly #renewed = new Map<string, RegisterKey>();
  #tellAtMs = Number.POSITIVE_INFINITY;
  /** What they have, and was not here when they said so. */
  readonly #lackedLogs = new Map<ReplicaId, HeadRow>();
  readonly #lackedRegisters = new Map<string, VersionRow>();
  #askAtMs = Number.POSITIVE_INFINITY;

  constructor(options: NewsOptions) {
    this.#options = options;
  }

  /** More of a log is held here, durably. */
  grew(replica: ReplicaId): void {
    if (this.#options.session.proven.has(replica)) return;
    this.#grown.add(replica);
    this.#tellSoon();
  }

  /** A newer register of somebody else is held here, durably. */
  renewed({ replica, name }: StoredRegister): void {
    const { session } = this.#options;
    if (session.proven.has(replica)) return;
    this.#renewed.set(keyOf({ replica, name }), { replica, name });
    this.#tellSoon();
  }

  /** They sent the version that is held here, so it is not news to them. */
  shares(register: RegisterKey): void {
    this.#renewed.delete(keyOf(register));
  }

  hear({ heads, versions }: Extract<Frame, { type: "news" }>): void {
    for (const row of heads) this.#hearHead(row);
    for (const row of versions) this.#hearVersion(row);
  }

  /** They were asked for as much as may be asked for at a time. */
  lacks(rows: readonly HeadRow[]): void {
    const { session } = this.#options;
    // A relay pushes everything, and each device its own log.
    if (session.withRelay) return;
    for (const row of rows) if (!session.proven.has(row.replica)) this.#lack(row);
    if (this.#lackedLogs.size > 0)
      this.#askAtMs = Math.min(this.#askAtMs, this.#nowMs() + gatherMs);
  }

  wakeAtMs(): number {
    return Math.min(this.#tellAtMs, this.#askAtMs);
  }

  tick(nowMs: number): void {
    // Until then comparing tells them everything; what has come since is told after.
    if (!this.#options.session.isFollowing) {
      if (nowMs >= this.#tellAtMs) this.#tellAtMs = nowMs + gatherMs;
    } else if (nowMs >= this.#tellAtMs) this.#tell();
    if (nowMs >= this.#askAtMs) this.#ask();
  }

  #tellSoon(): void {
    const waitMs = this.#options.session.withRelay ? relayPatienceMs : gatherMs;
    this.#tellAtMs = Math.min(this.#tellAtMs, this.#nowMs() + waitMs);
  }

  #askSoon(): void {
    const { random } = this.#options.session.connection.env;
    const patienceMs = patienceMsMin + random.fraction() * (patienceMsMax - patienceMsMin);
    this.#askAtMs = Math.min(this.#askAtMs, this.#nowMs() + patienceMs);
  }

  #tell(): void {
    this.#tellAtMs = Number.POSITIVE_INFINITY;
    if (this.#options.session.withRelay) this.#tellRelay();
    else this.#tellDevice();
  }

  #tellRelay(): void {
    const { session, owner } = this.#options;
    const grown = [...this.#grown];
    this.#grown.clear();
    for (const { replica, name } of this.#renewed.values()) {
      const held = owner.holdings.register(replica, name);
      if (held !== undefined && session.mode === "write") session.sendRegister(held);
    }
    this.#renewed.clear();
    if (grown.some((log) => owner.holdings.to(log) > session.holdsTo(log))) session.compare();
  }

  #tellDevice(): void {
    const { owner, cursors, branches } = this.#options;
    const heads: HeadRow[] = [];
    for (const replica of this.#grown) {
      if (heads.length === limits.newsMax) break;
      this.#grown.delete(replica);
      const head = owner.holdings.head(replica);
      const { came = 0, sentMost = 0 } = cursors.known(replica) ?? {};
      const isNews = head !== undefined && Math.max(came, sentMost) < head.to;
      if (!isNews || !branches.isHeard(head)) continue;
      branches.tell(head);
      heads.push(head);
    }
    const versions: VersionRow[] = [];
    for (const [key, { replica, name }] of this.#renewed) {
      if (versions.length === limits.newsMax) break;
      this.#renewed.delete(key);
      const held = owner.holdings.register(replica, name);
      if (held !== undefined) versions.push(versionOf(held));
    }
    if (this.#grown.size + this.#renewed.size > 0) this.#tellSoon();
    this.#send(heads, versions);
  }

  #send(heads: readonly HeadRow[], versions: readonly VersionRow[]): void {
    if (heads.length + versions.length === 0) return;
    const { connection, mySpace } = this.#options.session;
    connection.send({ type: "news", space: mySpace, heads, versions });
  }

  #hearHead(row: HeadRow): void {
    const { session, owner, cursors } = this.#options;
    const { replica, from, to } = row;
    const cursor = cursors.of(replica);
    if (cursor.forked) return;
    const ours = owner.holdings.head(replica);
    if (ours?.to === to && !equalBytes(ours.hash, row.hash)) {
      return session.forked(replica, to, row.hash.slice());
    }
    cursor.theirs = Math.max(cursor.theirs, to);
    cursor.theirFrom = from;
    // What they have by another way is not sent to them again.
    cursor.sent = Math.max(cursor.sent, Math.min(to, ours?.to ?? 0));
    if (to <= (ours?.to ?? 0)) return;
    this.#lack(row);
    this.#askSoon();
  }

  #lack(row: HeadRow): void {
    if (this.#lackedLogs.size >= lackedMax) return;
    this.#lackedLogs.set(row.replica, { ...row, hash: row.hash.slice() });
  }

  #hearVersion(row: VersionRow): void {
    const { session, owner } = this.#options;
    const held = owner.holdings.register(row.replica, row.name);
    const key = keyOf(row);
    const order = held === undefined ? -1 : compareVersions(versionOf(held), row);
    if (order >= 0) this.#renewed.delete(key);
    if (order > 0 && held !== undefined) session.sendRegister(held);
    if (order >= 0 || this.#lackedRegisters.size >= lackedMax) return;
    this.#lackedRegisters.set(key, { ...row, hash8: row.hash8.slice() });
    this.#askSoon();
  }

  /** What has not come from elsewhere: entries by `want`, registers by saying what is here instead. */
  #ask(): void {
    const { session, owner } = this.#options;
    this.#askAtMs = Number.POSITIVE_INFINITY;
    for (const replica of [...this.#lackedLogs.keys()]) {
      // It has come, or they have said since that they hold less.
      const isOver = session.holdsTo(replica) <= owner.holdings.to(replica);
      if (isOver || session.isForked(replica)) this.#lackedLogs.delete(replica);
    }
    if (this.#lackedLogs.size > 0) {
      owner.onTheyHoldMore(session, [...this.#lackedLogs.values()]);
      // While some are on their way from here, there may soon be room to ask for others.
      const isAsking = [...this.#lackedLogs.keys()].some((log) => session.isWanting(log));
      this.#askAtMs = this.#nowMs() + (isAsking ? gatherMs : askAgainMs);
    }
    const versions: VersionRow[] = [];
    for (const [key, row] of this.#lackedRegisters) {
      if (versions.length === limits.newsMax) break;
      this.#lackedRegisters.delete(key);
      const held = owner.holdings.register(row.replica, row.name);
      const ours = held === undefined ? { ...row, number: 0, hash8: noHash } : versionOf(held);
      if (compareVersions(ours, row) < 0) versions.push(ours);
    }
    if (this.#lackedRegisters.size > 0) this.#askSoon();
    this.#send([], versions);
  }

  #nowMs(): number {
    return this.#options.session.connection.env.clock.now();
  }
}

const noHash = new Uint8Array(8);

const keyOf = ({ replica, name }: { replica: ReplicaId; name: RegisterName }): string =>
  `${replica}/${name}`;

const versionOf = ({ replica, name, number, bodyHash }: StoredRegister): VersionRow => ({
  replica,
  name,
  number,
  hash8: bodyHash.subarray(0, 8),
});

/** Above 0 if `a` is newer (docs/protocol.md section 5), as far as eight bytes tell. */
const compareVersions = (a: VersionRow, b: VersionRow): number =>
  a.number - b.number || compareBytes(a.hash8, b.hash8);
