/**
 * Polls the check that all online devices have the same data, from the tab that displays it. The
 * leader tab's part (state-comparison.ts) sends no requests on its own.
 */
import type { Comparison } from "../../engine/api/sync.ts";
import type { Observable } from "../../platform/observable.ts";
import { Scheduler } from "../../platform/scheduler.ts";

const askEveryMs = 1_000;

/**
 * Polls until the comparison ends or the returned function is called. `isNew` starts a new
 * comparison instead of resuming one.
 */
export function driveComparison(
  comparison: Observable<Comparison | undefined>,
  isNew: boolean,
  ask: (isNew: boolean) => void,
  scheduler = new Scheduler(),
): () => void {
  // The previous result stays visible until the leader has started this comparison.
  const beforeAtMs = isNew ? comparison.get()?.atMs : undefined;
  ask(isNew);
  const stopAsking = scheduler.every(askEveryMs, () => ask(false));
  const stop = (): void => {
    stopAsking();
    undo();
  };
  const undo = comparison.subscribe(() => {
    const now = comparison.get();
    if (now?.isOver === true && now.atMs !== beforeAtMs) stop();
  });
  return stop;
}
