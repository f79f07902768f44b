/**
 * In the leader tab, completes owners' deletions of other members' messages that had to wait for
 * sync, for updated devices or for a role change. Each is stored as a *review*.
 */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { readReviews } from "@skein/shared/read-models/erasure-queue.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { derived } from "../../platform/observable.ts";
import type { LeaderService } from "../core/leader-service.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { allSupportModeration } from "../messages/deletion.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";
import { schedulerOf } from "../core/engine-device.ts";

export class LeaderModeration implements LeaderService {
  readonly #core: SpaceCore;
  readonly #sessions: () => Iterable<Session>;
  readonly #task: RetryingTask;
  readonly #undo: readonly (() => void)[] = [];
  #isDue = true;
  #hasReviews = false;
  #ranAtMs = 0;

  constructor(core: SpaceCore, sessions: () => Iterable<Session>) {
    this.#core = core;
    this.#sessions = sessions;
    this.#task = schedulerOf(core.device).retrying(() => this.#run(), "moderation");
    if (core.record.get().kind !== "shared") return;
    const request = (): void => {
      this.#isDue = true;
      this.#task.request();
    };
    this.#undo = [
      core.catchUp.isInSync.subscribe(this.#task.request),
      core.rules.version.subscribe(request),
      core.membership.subscribe(request),
      core.onFilled.on(request),
      derived(
        [core.registersVersion],
        () => this.#hasReviews && allSupportModeration(core),
      ).subscribe(request),
      core.onApplied.on((entries) => {
        const operations = entries.flatMap((entry) => entry.operations);
        if (operations.some((each) => amendmentOf(each)?.kind === "delete")) request();
      }),
    ];
    request();
  }

  close(): void {
    this.#task.close();
    for (const undo of this.#undo) undo();
  }

  async #run(): Promise<boolean> {
    const nowMs = this.#core.device.env.clock.now();
    // The wait for older devices also ends in an app that stays open.
    this.#isDue ||= this.#hasReviews && nowMs >= this.#ranAtMs + dayMs;
    if (!this.#isDue || !this.#core.catchUp.isInSync.get()) return true;
    this.#isDue = false;
    this.#ranAtMs = nowMs;
    const isDone = await this.#complete().catch(() => false);
    this.#isDue ||= !isDone;
    return isDone;
  }

  async #complete(): Promise<boolean> {
    const core = this.#core;
    const reviews = await readReviews(core.device.kv, core.tag);
    this.#hasReviews = reviews.length > 0;
    if (!this.#hasReviews) return true;
    const { reviewDeletions } = await import("./review-deletions.ts");
    return reviewDeletions(core, reviews, this.#sessions, () => this.#task.isClosed);
  }
}
