/**
 * Entries of a space that cannot be read on this device, for the people in front of it. They are asked for at once
 * (shared/sync/mending.ts), and what a relay gives back within seconds is not worth a word.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Hole } from "@skein/shared/sync/mending.ts";
import type { HoleFact } from "../core/status.ts";

/** How long others have to bring damaged entries again before a person hears of it. */
const toldAfterMs = 3_000;

export class HoleWatch {
  /** Of each log with holes, when that is to be told; infinite once it is. */
  readonly #tellAtMs = new Map<ReplicaId, number>();

  /** The holes of that log are others than before. */
  saw(log: ReplicaId, hasHoles: boolean, nowMs: number): void {
    if (!hasHoles) this.#tellAtMs.delete(log);
    else if (!this.#tellAtMs.has(log)) this.#tellAtMs.set(log, nowMs + toldAfterMs);
  }

  wakeAtMs(): number {
    return Math.min(...this.#tellAtMs.values());
  }

  /** Whether there is more to tell than before. */
  tick(nowMs: number): boolean {
    const due = [...this.#tellAtMs].filter(([, atMs]) => atMs <= nowMs);
    for (const [log] of due) this.#tellAtMs.set(log, Number.POSITIVE_INFINITY);
    return due.length > 0;
  }

  /** Those that have lasted. */
  facts(
    holesByLog: ReadonlyMap<ReplicaId, readonly Hole[]>,
    applied: VersionVector,
  ): readonly HoleFact[] {
    return [...holesByLog].flatMap(([replica, holes]) => {
      if (this.#tellAtMs.get(replica) !== Number.POSITIVE_INFINITY) return [];
      const appliedTo = applied.get(replica) ?? 0;
      return holes.map(({ first, last }) => ({ replica, first, last, applied: appliedTo >= last }));
    });
  }
}
