/** Lets owners delete others' messages and restrict channels. */
import type { Feature } from "../../engine/feature.ts";
import { catalogFeature } from "../catalog/feature.ts";
import type { Moderation } from "./api.ts";
import { LeaderRestrictions } from "./leader-restrictions.ts";

declare module "../../engine/space.ts" {
  interface Space {
    moderation(): Promise<Moderation>;
  }
}

export const moderationFeature: Feature = {
  name: "moderation",
  needs: [catalogFeature],
  space(space) {
    space.register(new LeaderRestrictions(space));
    return { moderation: async () => (await import("./space-moderation.ts")).moderationOf(space) };
  },
  loadLeader: () => import("./leader.ts"),
};
