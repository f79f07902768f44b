/**
 * In an owner's leader tab, completes the record of announcement-only ("restricted") channels:
 * from where in each log a restriction applies, and the channel's fields.
 */
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";

export class LeaderRestrictions {
  readonly #task: RetryingTask;
  readonly #undo: readonly (() => void)[];
  #isLeading = false;

  constructor(core: SpaceCore, catalog: SpaceCatalog) {
    const { rules, catchUp } = core;
    const isDue = (): boolean =>
      this.#isLeading && rules.restricted.size > 0 && rules.mayModerate && catchUp.isInSync.get();
    this.#task = core.device.scheduler.retrying(async () => {
      if (!isDue()) return true;
      const { completeRestrictions } = await import("./owner-actions.ts");
      await completeRestrictions(core, catalog);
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
