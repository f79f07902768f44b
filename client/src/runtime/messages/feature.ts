/** Stores messages with their edits, reactions and files. Chat and comments build on it. */
import { chatProjection } from "@skein/shared/read-models/projection.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { Feature } from "../../engine/feature.ts";
import { Removals } from "../chat/removals.ts";
import { rulesFeature } from "../rules/feature.ts";

declare module "../../engine/core/device.ts" {
  interface Device {
    readonly queries: ReadModels;
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /** Deletions that the user can still undo. */
    readonly removals: Removals;
  }
}

export const messagesFeature: Feature = {
  name: "messages",
  needs: [rulesFeature],
  projection: chatProjection,
  device({ kv }) {
    const queries = new ReadModels(kv);
    return {
      queries,
      models: queries.documents,
      projectedDocuments: async (space) => (await queries.channels(space)).keys(),
    };
  },
  space: (space) => ({ removals: space.register(new Removals(space.core.device.scheduler)) }),
  loadLeader: () => import("./leader.ts"),
};
