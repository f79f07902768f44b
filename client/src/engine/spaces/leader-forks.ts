/**
 * Tracks which of a space's logs have forked (two different entries at one position), for display
 * to the user. Most forks heal within seconds (docs/protocol.md 4.6): both branches are then
 * stored, and nothing needs doing. A fork that does not heal is reported after a while, because
 * entries on one of its branches reach nobody.
 */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { signerOf } from "@skein/shared/log/branch.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { ForkFact } from "../core/status.ts";

/**
 * Healing takes several sync comparisons, which are seconds apart, or a minute when nobody writes.
 */
const reportAfterMs = 120_000;

export class ForkWatch {
  /**
   * When each log's open fork was first seen. Undefined once it has healed, so that a later fork
   * starts its own timer.
   */
  readonly #sinceMs = new Map<ReplicaId, number | undefined>();

  /** @param replica the replica that signs the forked log or branch. */
  saw(replica: ReplicaId, nowMs: number): void {
    this.#sinceMs.set(replica, this.#sinceMs.get(replica) ?? nowMs);
  }

  /** @param isForked whether a connected relay or peer has a different branch of that log. */
  facts(
    logs: Iterable<LogHead>,
    isForked: (log: ReplicaId) => boolean,
    nowMs: number,
  ): readonly ForkFact[] {
    const branches = Map.groupBy(
      [...logs].filter(({ branch }) => branch !== undefined),
      signerOf,
    );
    const facts: ForkFact[] = [];
    for (const [replica, before] of this.#sinceMs) {
      const held = branches.get(replica) ?? [];
      const isOpen = [replica, ...held.map((head) => head.replica)].some(isForked);
      const isHealed = !isOpen && held.length > 0;
      const sinceMs = before ?? nowMs;
      this.#sinceMs.set(replica, isHealed ? undefined : sinceMs);
      const isLasting = isOpen && nowMs >= sinceMs + reportAfterMs;
      if (isLasting || isHealed) facts.push({ replica, healed: isHealed });
    }
    return facts;
  }

  /** The next time after `nowMs` at which a fork becomes due for reporting. */
  wakeAtMs(nowMs: number): number {
    let wakeAtMs = Number.POSITIVE_INFINITY;
    for (const sinceMs of this.#sinceMs.values()) {
      const dueAtMs = (sinceMs ?? Number.POSITIVE_INFINITY) + reportAfterMs;
      if (dueAtMs > nowMs) wakeAtMs = Math.min(wakeAtMs, dueAtMs);
    }
    return wakeAtMs;
  }
}
