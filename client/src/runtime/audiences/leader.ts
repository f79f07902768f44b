/** Keeps guests' copies of notes current, and saves the user's edits after a demotion. */
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { LeaderCopies } from "./leader-copies.ts";
import { watchDemotion } from "./watch-demotion.ts";

// Every tab has loaded this file, so leaving also works offline.
export { dismissGuestsOf } from "./guest-links.ts";

export function inTab(leader: LeaderTab): void {
  leader.register(new LeaderCopies(leader.engine));
}

export function whileLed({ core, leader }: LedSpace): readonly (() => void)[] {
  return [watchDemotion(leader.engine.held, core)];
}
