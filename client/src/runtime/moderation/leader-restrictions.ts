/**
 * In an owner's leader tab, completes the record of announcement-only ("restricted") channels:
 * from where in each log a restriction applies, and the channel's fields.
 */
import type { RetryingTask } from "../../platform/scheduler.ts";
import { completeRestrictions } from "./owner-actions.ts";
import type { Space } from "../../engine/space.ts";

export class LeaderRestrictions {
  readonly #task: RetryingTask;
  readonly #undo: readonly (() => void)[];
  #isLeading = false;

  constructor(space: Space) {
    const { core, catalog } = space;
    const { rules, catchUp } = core;
    const isDue = (): boolean =>
      this.#isLeading && rules.restricted.size > 0 && rules.mayModerate && catchUp.isInSync.get();
    this.#task = core.device.scheduler.retrying(async () => {
      if (!isDue()) return true;
      await completeRestrictions(space);
      return true;
    }, "announcement channels");
    const request = (): void => {
      if (isDue()) this.#task.request();
    };
    const sources = [catchUp.isInSync, rules.version, core.membership, catalog.changed];
    this.#undo = [...sources.map((each) => each.subscribe(request)), core.onFilled.on(request)];
  }

  lead(isLeading: boolean): void {
    this.#isLeading = isLeading;
    if (isLeading) this.#task.request();
  }

  close(): void {
    this.#task.close();
    for (const undo of this.#undo) undo();
  }
}
