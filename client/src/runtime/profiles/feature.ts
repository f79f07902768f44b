/** The photos of members, and the names and pictures of spaces. */
import type { Feature } from "../../engine/feature.ts";
import type { Observable } from "../../platform/observable.ts";
import { rulesFeature } from "../rules/feature.ts";
import type { Profiles, SpaceRename } from "./api.ts";
import { renamesOf } from "./renames.ts";

declare module "../../engine/engine.ts" {
  interface Engine {
    profiles(): Promise<Profiles>;
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /** Oldest first. Empty unless this is a workspace. */
    readonly renames: Observable<readonly SpaceRename[]>;
  }
}

export const profilesFeature: Feature = {
  name: "profiles",
  needs: [rulesFeature],
  tab: ({ held }) => ({ profiles: async () => (await import("./profiles.ts")).profilesOf(held) }),
  space: ({ core }) => ({ renames: renamesOf(core) }),
  loadLeader: () => import("./leader.ts"),
};
