/** Fetches the disappearing messages that snapshots leave out. */
import type { Feature } from "../../engine/feature.ts";
import { messagesFeature } from "../messages/feature.ts";

export const backfillFeature: Feature = {
  name: "backfill",
  needs: [messagesFeature],
  loadLeader: () => import("./leader.ts"),
};
