/** Deletes notes and connected documents permanently. */
import type { Feature } from "../../engine/feature.ts";
import { backfillFeature } from "../backfill/feature.ts";
import { chatFeature } from "../chat/feature.ts";
import { historyFeature } from "../history/feature.ts";
import { SpaceDeletion } from "./space-deletion.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly deletion: SpaceDeletion;
  }
}

export const erasureFeature: Feature = {
  name: "erasure",
  needs: [chatFeature, historyFeature, backfillFeature],
  space(space) {
    const { core, catalog, publishing, notes } = space;
    return { deletion: space.register(new SpaceDeletion(core, catalog, publishing, notes.loaded)) };
  },
  loadLeader: () => import("./leader.ts"),
};
