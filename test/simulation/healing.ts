/** How much virtual time a world gets to converge once its faults have ended. */
import { limits } from "@skein/shared/protocol/limits.ts";
import { relayLimits } from "../../server/src/limits/limits.ts";
import type { World } from "./world.ts";

/**
 * Longer than the 30 s timers (reconnection backoff, a leader rereading its own log), but well below
 * `limits.antiEntropyMs`: a stall that only the periodic comparison resolves must fail.
 */
const healWithinMs = 45_000;
/**
 * Two cases rely on that comparison. A device rebuilds its state for a fork at most once a minute, and a
 * member who forks deliberately need not deliver the entries that a relay is waiting for.
 */
const forksHealWithinMs = 240_000;

const refusalRetryMs = 60_000;
/** The owner's list of former members races with the upload that ends each session. */
const refusalsMax = 3;

/** Starts the clock. Poll the result, which tells whether time is up. */
export function healingDeadline(world: World): () => boolean {
  const { ground } = world;
  const startMs = ground.nowMs;
  let healthyAtMs = startMs;
  return () => {
    // A half-open socket stays faulty until its heartbeat times out.
    if (world.wires.some(({ halfOpen }) => halfOpen)) {
      healthyAtMs = Math.min(ground.nowMs, startMs + limits.deadAfterMs);
    }
    // A relay that counts too many logs refuses devices, which retry after a minute.
    const refusedMs = ground.formerMembers === undefined ? 0 : refusalsMax * refusalRetryMs;
    // What a relay committed just before it died is found when the others reread the store.
    const rereadMs = ground.fired.has("died before it told") ? relayLimits.lookEveryMs : 0;
    const isSlow = world.equivocator !== undefined || branchCount(world) > 1;
    const untilMs = isSlow ? startMs + forksHealWithinMs : healthyAtMs + healWithinMs;
    return ground.nowMs >= untilMs + rereadMs + refusedMs;
  };
}

function branchCount({ devices }: World): number {
  const heads = devices.flatMap(({ leader }) => [
    ...(leader?.tab.replica?.exchange.holdings.logs.values() ?? []),
  ]);
  return new Set(heads.flatMap(({ replica, branch }) => (branch ? [replica] : []))).size;
}
