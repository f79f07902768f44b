/** Runs the backfill after a snapshot, and keeps relays from pruning what it needs. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { longestLifetimeDays } from "../catalog/longest-lifetime.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { mayCommandDrops } from "../chat/body-drops.ts";
import { LeaderBackfill } from "./leader-backfill.ts";
import { limitPruning } from "./prune-limit.ts";

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    readonly backfill: LeaderBackfill;
  }
}

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  const { core } = space;
  return {
    limitPruning: (relays, pruning) => limitPruning(core, relays, pruning),
    needsEntries: async () => (await longestLifetimeDays(core)) !== 0,
    isPending: () => space.backfill.isPending,
    onArrived: () => space.backfill.restart(),
  };
}

export function inSpace(space: LedSpace): Partial<LedSpace> {
  const { core, services } = space;
  const backfill = new LeaderBackfill(space, {
    core,
    mayCommand: (log) => mayCommandDrops(core, log),
    onApplied(entries) {
      space.announce(entries);
      // Make open channels reload, to pick up amendments that were stored before these messages.
      for (const channel of new Set(entries.flatMap(({ document }) => document ?? [])))
        core.tellFilled(channel);
    },
  });
  services.plugIn(backfill);
  return { backfill };
}
