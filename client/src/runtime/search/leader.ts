/** Keeps the search indexes, and answers the queries of all tabs. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { mentionsRequest, searchRequest } from "./api.ts";
import { Searches } from "./searches.ts";

declare module "../../engine/leader/leader-tab.ts" {
  interface LeaderTab {
    readonly searches: Searches;
  }
}

export function inTab(leader: LeaderTab): Partial<LeaderTab> {
  const { device, cores } = leader;
  const { held } = leader.engine;
  const searches = leader.register(new Searches(device.scheduler));
  const prune = (): void =>
    searches.keepOnly(
      new Set([...cores.get().map(({ tag }) => tag), ...(held.idle?.all.keys() ?? [])]),
    );
  leader.register({ close: cores.subscribe(prune) });
  // Searching needs only the database, so the space need not be loaded or syncing.
  const coreOf = (space: SpaceTag): SpaceCore | undefined =>
    held.core(space) ?? held.idle?.all.get(space)?.core();
  leader.answer(searchRequest, async (space, query) => {
    const core = coreOf(space);
    return core && searches.find(core, query);
  });
  leader.answer(mentionsRequest, async (space, { note, title }) => {
    const core = coreOf(space);
    return core && searches.mentions(core, note, title);
  });
  return { searches };
}

export function whileLed({ core, leader }: LedSpace): readonly ((() => void) | undefined)[] {
  return [leader.searches.indexWhileIdle(core)];
}
