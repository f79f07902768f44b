/** Chooses which session to ask for missing entries: one at a time for each log, in turn. */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId } from "../id/id.ts";
import { limits } from "../protocol/limits.ts";
import type { HeadRow } from "../protocol/messages.ts";
import type { Intake } from "./intake.ts";
import type { Session } from "./session.ts";
import type { Exchange } from "./exchange.ts";

type Range = Pick<HeadRow, "replica" | "from" | "to">;

export class EntryRequests {
  readonly #exchange: Exchange;
  readonly #intake: Intake;
  /** For each log, the sessions that were already asked for its missing entries. */
  readonly #asked = new SparseMap<ReplicaId, WeakSet<Session>>();
  /** The listed logs that wait until a session may have another request. */
  readonly #postponed = new WeakMap<Session, Map<ReplicaId, Range>>();

  constructor(exchange: Exchange, intake: Intake) {
    this.#exchange = exchange;
    this.#intake = intake;
  }

  onTheyHoldMore(session: Session, rows: readonly Range[]): void {
    // A relay pushes everything and a device its own logs, so only the rest is requested.
    if (session.withRelay || !session.isSource) return;
    for (const row of rows) {
      const { replica, from, to } = row;
      if (session.proven.has(replica)) continue;
      const isHeld = this.#exchange.holdings.head(replica) !== undefined;
      const start = isHeld ? undefined : session.startOf(replica)?.seq;
      const first = Math.max(this.#intake.reachesTo(replica), start ?? 0) + 1;
      // The peer cannot provide entries before its first one.
      if (from > first || first > to) continue;
      if (!session.mayWant) {
        this.#postpone(session, row);
        continue;
      }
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

  /** Call this when entries have arrived, which may have ended some of the session's requests. */
  askPostponed(session: Session): void {
    const postponed = this.#postponed.get(session);
    if (postponed === undefined) return;
    for (const row of postponed.values()) {
      if (!session.mayWant || session.isClosed) return;
      postponed.delete(row.replica);
      this.onTheyHoldMore(session, [row]);
    }
  }

  /** The next comparison lists the log again, in case no request is answered. */
  #postpone(session: Session, { replica, from, to }: Range): void {
    const postponed = this.#postponed.get(session) ?? new Map<ReplicaId, Range>();
    this.#postponed.set(session, postponed);
    if (postponed.size < limits.logsMax) postponed.set(replica, { replica, from, to });
    session.askLater();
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
