/**
 * Tracks one session's pending requests for entries. A *want* asks for missing entries. A *borrow*
 * asks again for stored ones, for example to repair them. Each log has at most one of each kind,
 * the total is limited to `wantsMax`, and each request times out.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId } from "../id/id.ts";
import { limits } from "../protocol/limits.ts";

/** The request timeout, after which digests are compared again. */
const requestTimeoutMs = 10_000;
/** After this many invalid batches in a row, the sender must have stored, not just forwarded them. */
const refusedMax = 3;

export class PendingEntryRequests {
  readonly #wants = new SparseMap<
    ReplicaId,
    { readonly first: number; readonly askedAtMs: number }
  >();
  readonly #borrows = new SparseMap<
    ReplicaId,
    { readonly last: number; readonly askedAtMs: number }
  >();

  /** For each log, the number of batches rejected since the last valid one. */
  readonly #refused = new SparseMap<ReplicaId, number>();

  get count(): number {
    return this.#wants.size + this.#borrows.size;
  }

  /** Whether another request stays within the peer's limit. */
  get mayAsk(): boolean {
    return this.count < limits.wantsMax;
  }

  isWanted(replica: ReplicaId): boolean {
    return this.#wants.has(replica);
  }

  isBorrowed(replica: ReplicaId): boolean {
    return this.#borrows.has(replica);
  }

  /** Records a request. False at the limit, or if one from this position or later is pending. */
  want(replica: ReplicaId, first: number, nowMs: number): boolean {
    const asked = this.#wants.get(replica);
    if (asked !== undefined && asked.first >= first && nowMs < asked.askedAtMs + requestTimeoutMs) {
      return false;
    }
    if (asked === undefined && !this.mayAsk) return false;
    this.#wants.set(replica, { first, askedAtMs: nowMs });
    return true;
  }

  /** Counts an invalid batch. Returns true if there were too many in a row. */
  isRefusedAgain(replica: ReplicaId): boolean {
    const times = (this.#refused.get(replica) ?? 0) + 1;
    this.#refused.set(replica, times);
    return times > refusedMax;
  }

  borrow(replica: ReplicaId, last: number, nowMs: number): void {
    this.#borrows.set(replica, { last, askedAtMs: nowMs });
  }

  /** Called when entries up to `seq` have arrived. */
  came(replica: ReplicaId, seq: number): void {
    this.#refused.delete(replica);
    const asked = this.#wants.get(replica);
    if (asked !== undefined && seq >= asked.first) this.#wants.delete(replica);
  }

  /** Called when corrupted entries up to `seq` have been repaired. */
  mended(replica: ReplicaId, seq: number): void {
    const asked = this.#borrows.get(replica);
    if (asked !== undefined && seq >= asked.last) this.#borrows.delete(replica);
  }

  wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const requests of [this.#wants, this.#borrows]) {
      for (const { askedAtMs } of requests.rows.values()) {
        wake = Math.min(wake, askedAtMs + requestTimeoutMs);
      }
    }
    return wake;
  }

  /** Removes the requests that timed out, and returns their number by kind. */
  expire(nowMs: number): { readonly wants: number; readonly borrows: number } {
    return { wants: expired(this.#wants, nowMs), borrows: expired(this.#borrows, nowMs) };
  }

  clear(): void {
    this.#wants.clear();
    this.#borrows.clear();
    this.#refused.clear();
  }
}

function expired(
  requests: SparseMap<ReplicaId, { readonly askedAtMs: number }>,
  nowMs: number,
): number {
  let count = 0;
  for (const [replica, { askedAtMs }] of requests.rows) {
    if (nowMs < askedAtMs + requestTimeoutMs) continue;
    requests.delete(replica);
    count++;
  }
  return count;
}
