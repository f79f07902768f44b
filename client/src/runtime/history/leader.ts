/** Publishes and fetches the version histories that go with snapshots. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { LeaderHistories } from "./leader-histories.ts";

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    readonly histories: LeaderHistories;
  }
}

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  return {
    onArrived: () => space.histories.arrived(),
    onKept: (job) => space.histories.kept(job),
    onChanged: () => space.histories.look(),
  };
}

export function inSpace(space: LedSpace): Partial<LedSpace> {
  const histories = new LeaderHistories(space);
  space.services.plugIn({ close: () => histories.close() });
  return { histories };
}
