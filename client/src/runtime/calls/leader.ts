/** Passes call signals to every tab, because any of them can ring or be in the call. */
import type { LedSpace } from "../../engine/leader/led-space.ts";

// Every tab loads this file after the first paint.
export { TabCalls } from "./tab-calls.ts";

export function inSpace({ core, leader, services }: LedSpace): void {
  services.plugIn({
    onCall(from, code) {
      const signal = { space: core.tag, from, code };
      core.device.tabs.post({ kind: "call", ...signal });
      leader.engine.onCallSignal.emit(signal);
    },
  });
}
