/** Per-second limits on the presence work that peers can cause on this device. */
import type { ReplicaId } from "../id/id.ts";

/** The limit on messages handled per replica. A user who is typing sends 20. */
const messagesMax = 64;
/** How many of those messages may get a long reply. */
const longRepliesMax = 4;
/** Probes that verify reports of silence. A partition causes many; others check the rest. */
const silenceChecksMax = 2;
/** How long to wait for a requested presence update before asking again. */
const askAgainMs = 400;

export class GossipRateLimits {
  #sinceMs = Number.NEGATIVE_INFINITY;
  #silenceChecks = 0;
  readonly #messageCounts = new Map<ReplicaId, number>();
  readonly #askedAt = new Map<ReplicaId, number>();

  /** Counts a message from `from`, and returns whether to handle it. */
  mayHear(from: ReplicaId, now: number): boolean {
    this.#renew(now);
    const count = (this.#messageCounts.get(from) ?? 0) + 1;
    this.#messageCounts.set(from, count);
    return count <= messagesMax;
  }

  /** Whether `from` may get a long reply, which it needs only occasionally. */
  mayTellMuch(from: ReplicaId): boolean {
    return (this.#messageCounts.get(from) ?? 0) <= longRepliesMax;
  }

  /** Whether to request a presence update. A request to another peer may still be pending. */
  mayAskFor(replica: ReplicaId, now: number): boolean {
    if (now < (this.#askedAt.get(replica) ?? Number.NEGATIVE_INFINITY) + askAgainMs) return false;
    this.#askedAt.set(replica, now);
    return true;
  }

  /** Whether to send a probe to verify a report of silence. */
  mayDoubt(now: number): boolean {
    this.#renew(now);
    return ++this.#silenceChecks <= silenceChecksMax;
  }

  #renew(now: number): void {
    if (now < this.#sinceMs + 1_000) return;
    this.#sinceMs = now;
    this.#silenceChecks = 0;
    this.#messageCounts.clear();
    for (const [replica, at] of this.#askedAt) {
      if (now >= at + askAgainMs) this.#askedAt.delete(replica);
    }
  }
}
