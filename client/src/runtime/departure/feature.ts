/** Keeps private notes and hands over keys when the user leaves or a space is deleted. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Feature } from "../../engine/feature.ts";
import { setSpaceEnding } from "../../engine/spaces/ending.ts";
import { audiencesFeature } from "../audiences/feature.ts";

const loadLeader = () => import("./leader.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    /** Removes a space from this device only, once all local changes are stored elsewhere. */
    putAway(space: SpaceTag): Promise<void>;
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /** Owners only. Schedules the deletion for a week from now, or cancels it. */
    setEnding(ends: boolean): Promise<void>;
  }
}

export const departureFeature: Feature = {
  name: "departure",
  needs: [audiencesFeature],
  tab: ({ held }) => ({
    putAway: async (space) => (await loadLeader()).putAway(held, space),
  }),
  space: ({ core }) => ({ setEnding: (ends) => setSpaceEnding(core, ends) }),
  async beforeParting({ held }, space, reason) {
    const { prepareLeaving, prepareDeletion } = await loadLeader();
    await (reason === "leaving" ? prepareLeaving : prepareDeletion)(held, space);
  },
  async beforeDeletingKeys({ held }, space) {
    await (await import("./leader.ts")).renewKeysLeftBehind(held, space);
  },
  // Every tab preloads this, so that leaving also works offline.
  loadLeader: () => loadLeader().then(() => ({})),
};
