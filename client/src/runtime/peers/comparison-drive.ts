/**
 * Polls the check that all online devices have the same data, from the tab that displays it. The
 * leader tab's part (state-comparison.ts) sends no requests on its own.
 */
import type { Comparison } from "../api/sync.ts";
import type { Observable } from "../../platform/observable.ts";

const askEveryMs = 1_000;

/**
 * Polls until the comparison ends or the returned function is called. `isNew` starts a new
 * comparison instead of resuming one.
 */
export function driveComparison(
  comparison: Observable<Comparison | undefined>,
  isNew: boolean,
  ask: (isNew: boolean) => void,
): () => void {
  // The previous result stays visible until the leader has started this comparison.
  const beforeAtMs = isNew ? comparison.get()?.atMs : undefined;
  ask(isNew);
  const again = setInterval(() => ask(false), askEveryMs);
  const stop = (): void => {
    clearInterval(again);
    undo();
  };
  const undo = comparison.subscribe(() => {
    const now = comparison.get();
    if (now?.isOver === true && now.atMs !== beforeAtMs) stop();
  });
  return stop;
}
