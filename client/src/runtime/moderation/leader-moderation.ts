/**
 * In the leader tab, completes owners' deletions of other members' messages that had to wait for
 * sync or for a role change. Each is stored as a *review*.
 */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { readReviews } from "@skein/shared/read-models/erasure-queue.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { LeaderService } from "../../engine/core/leader-service.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";
import { reviewDeletions } from "./review-deletions.ts";

export class LeaderModeration implements LeaderService {
  readonly #core: SpaceCore;
  readonly #sessions: () => Iterable<Session>;
  readonly #task: RetryingTask;
  readonly #undo: readonly (() => void)[] = [];
  #isDue = true;

  constructor(core: SpaceCore, sessions: () => Iterable<Session>) {
    this.#core = core;
    this.#sessions = sessions;
    this.#task = core.device.scheduler.retrying(() => this.#run(), "moderation");
    if (core.record.get().kind !== "shared") return;
    const request = (): void => this.review();
    this.#undo = [
      core.catchUp.isInSync.subscribe(this.#task.request),
      core.rules.version.subscribe(request),
      core.membership.subscribe(request),
      core.onFilled.on(request),
      core.onApplied.on((entries) => {
        const operations = entries.flatMap((entry) => entry.operations);
        if (operations.some((each) => amendmentOf(each)?.kind === "delete")) request();
      }),
    ];
    request();
  }

  review(): void {
    this.#isDue = true;
    this.#task.request();
  }

  close(): void {
    this.#task.close();
    for (const undo of this.#undo) undo();
  }

  async #run(): Promise<boolean> {
    if (!this.#isDue || !this.#core.catchUp.isInSync.get()) return true;
    this.#isDue = false;
    const isDone = await this.#complete().catch(() => false);
    this.#isDue ||= !isDone;
    return isDone;
  }

  async #complete(): Promise<boolean> {
    const core = this.#core;
    const reviews = await readReviews(core.device.kv, core.tag);
    if (reviews.length === 0) return true;
    return reviewDeletions(core, reviews, this.#sessions, () => this.#task.isClosed);
  }
}
