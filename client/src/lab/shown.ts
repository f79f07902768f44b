/** Connects the state of the lab (the sync simulator) to React. */
import { useCallback, useSyncExternalStore } from "react";
import type { LabRun } from "./lab-run.ts";
import type { LabState } from "./lab-state.ts";

/**
 * Selects part of the lab's state. The component re-renders only when that part changes.
 * @param pick must return an existing part of the state, not a new object.
 */
export function useShown<T>(run: LabRun, pick: (state: LabState) => T): T {
  const subscribe = useCallback((listener: () => void) => run.state.subscribe(listener), [run]);
  return useSyncExternalStore(subscribe, () => pick(run.shown));
}
