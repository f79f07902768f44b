/** Runs the backfill after a snapshot, and keeps relays from pruning what it needs. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { mayCommandDrops } from "../chat/body-drops.ts";
import { LeaderBackfill } from "./leader-backfill.ts";

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    readonly backfill: LeaderBackfill;
  }
}

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  const { core } = space;
  return {
    async limitPruning(relays, pruning) {
      const loaded = await import("./prune-limit.ts").catch(() => undefined);
      return loaded?.limitPruning(core, relays, pruning);
    },
    async needsEntries() {
      const loaded = await import("../catalog/longest-lifetime.ts").catch(() => undefined);
      return (await loaded?.longestLifetimeDays(core)) !== 0;
    },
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
