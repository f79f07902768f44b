/** Notes that members edit together, and can publish to other Yjs editors. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { TypingScheduler } from "../../engine/core/typing-scheduler.ts";
import type { Feature } from "../../engine/feature.ts";
import { catalogFeature } from "../catalog/feature.ts";
import { unreadFeature } from "../unread/feature.ts";
import type { BridgeState, Loss } from "./api.ts";
import { PublishedNotes } from "./published-notes.ts";
import { SpaceNotes } from "./space-notes.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly notes: SpaceNotes;
    readonly publishing: PublishedNotes;
  }
}

declare module "../../engine/core/tabs.ts" {
  interface FeatureMessages {
    /** The catalog's read model was rewritten. */
    catalog: { space: SpaceTag };
    /** The sync states of the published notes that this device syncs with external Yjs editors. */
    carriers: { space: SpaceTag; carriers: ReadonlyMap<DocumentId, BridgeState> };
    /** The user's decision about content that is missing from a published note's room. */
    settle: { space: SpaceTag; note: DocumentId; loss: Loss };
  }
}

export const notesFeature: Feature = {
  name: "notes",
  needs: [catalogFeature, unreadFeature],
  device: ({ env, scheduler, platform }) => ({
    typing: new TypingScheduler(env.clock, scheduler, platform.idleMs),
  }),
  space: (space) => ({
    notes: space.register(new SpaceNotes(space)),
    publishing: space.register(new PublishedNotes(space)),
  }),
  loadLeader: () => import("./leader.ts"),
};
