/**
 * Tracks ranges of entries that are unreadable on this device (holes), for display to the user.
 * They are requested from peers immediately (shared/sync/log-repair.ts), and a hole that is repaired
 * within seconds is not reported.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Hole } from "@skein/shared/sync/log-repair.ts";
import type { HoleFact } from "../core/status.ts";

/** How long a repair may take before the user is told. */
const reportAfterMs = 3_000;

export class HoleWatch {
  /** When to report each log with holes. Infinity once it has been reported. */
  readonly #reportAtMs = new Map<ReplicaId, number>();

  /** Called when a log's holes have changed. */
  saw(log: ReplicaId, hasHoles: boolean, nowMs: number): void {
    if (!hasHoles) this.#reportAtMs.delete(log);
    else if (!this.#reportAtMs.has(log)) this.#reportAtMs.set(log, nowMs + reportAfterMs);
  }

  wakeAtMs(): number {
    return Math.min(...this.#reportAtMs.values());
  }

  /** Returns true if more holes have become due for reporting. */
  tick(nowMs: number): boolean {
    const due = [...this.#reportAtMs].filter(([, atMs]) => atMs <= nowMs);
    for (const [log] of due) this.#reportAtMs.set(log, Number.POSITIVE_INFINITY);
    return due.length > 0;
  }

  /** The holes that have outlasted the delay. */
  facts(
    holesByLog: ReadonlyMap<ReplicaId, readonly Hole[]>,
    applied: VersionVector,
  ): readonly HoleFact[] {
    return [...holesByLog].flatMap(([replica, holes]) => {
      if (this.#reportAtMs.get(replica) !== Number.POSITIVE_INFINITY) return [];
      const appliedTo = applied.get(replica) ?? 0;
      return holes.map(({ first, last }) => ({ replica, first, last, applied: appliedTo >= last }));
    });
  }
}
