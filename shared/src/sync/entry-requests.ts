/** Chooses which session to ask for missing entries: one at a time for each log, in turn. */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId } from "../id/id.ts";
import type { HeadRow } from "../protocol/messages.ts";
import type { Intake } from "./intake.ts";
import type { Session } from "./session.ts";
import type { Exchange } from "./exchange.ts";

export class EntryRequests {
  readonly #exchange: Exchange;
  readonly #intake: Intake;
  /** For each log, the sessions that were already asked for its missing entries. */
  readonly #asked = new SparseMap<ReplicaId, WeakSet<Session>>();

  constructor(exchange: Exchange, intake: Intake) {
    this.#exchange = exchange;
    this.#intake = intake;
  }

  onTheyHoldMore(session: Session, rows: readonly HeadRow[]): void {
    // A relay pushes everything and a device its own logs, so only the rest is requested.
    if (session.withRelay || !session.isSource) return;
    for (const { replica, from, to } of rows) {
      if (session.proven.has(replica)) continue;
      const isHeld = this.#exchange.holdings.head(replica) !== undefined;
      const start = isHeld ? undefined : session.startOf(replica)?.seq;
      const first = Math.max(this.#intake.reachesTo(replica), start ?? 0) + 1;
      // The peer cannot provide entries before its first one.
      if (from > first || first > to) continue;
      if (!session.mayWant) return session.askLater();
      let asked = this.#askedFor(replica);
      if (asked === undefined) {
        asked = this.#nextToAsk(session, replica, first);
        asked.want(replica, first, to);
      }
      if (asked.holdsTo(replica) < to) session.askLater();
    }
  }

  onHeld(replica: ReplicaId): void {
    this.#asked.delete(replica);
  }

  /** A peer may be unable to read its copy, so all are asked before any is asked again. */
  #nextToAsk(session: Session, replica: ReplicaId, first: number): Session {
    const asked = this.#asked.get(replica) ?? new WeakSet();
    this.#asked.set(replica, asked);
    const candidates = [...this.#exchange.sessions].filter(
      (other) => other === session || (!other.withRelay && other.mayLend(replica, first)),
    );
    const next = candidates.find((other) => !asked.has(other)) ?? session;
    if (asked.has(next)) for (const other of candidates) asked.delete(other);
    asked.add(next);
    return next;
  }

  #askedFor(replica: ReplicaId): Session | undefined {
    for (const session of this.#exchange.sessions) if (session.isWanting(replica)) return session;
    return undefined;
  }
}
