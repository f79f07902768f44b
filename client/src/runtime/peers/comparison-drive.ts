/**
 * Keeps a comparison of states going from the tab that shows it (state-comparison.ts is the leader's part,
 * which asks nobody by itself).
 */
import type { Comparison } from "../api/sync.ts";
import type { Observable } from "../../platform/observable.ts";

const askEveryMs = 1_000;

/** Until it is over, or the answer is called. `isNew`: begins, rather than goes on with what is under way. */
export function driveComparison(
  comparison: Observable<Comparison | undefined>,
  isNew: boolean,
  ask: (isNew: boolean) => void,
): () => void {
  // The one before stays to be seen until the leader has heard of this one.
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
