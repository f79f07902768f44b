/** Wakes members' devices for new messages, through their browsers' push services. */
import type { Feature } from "../../engine/feature.ts";
import { chatFeature } from "../chat/feature.ts";

export const pushFeature: Feature = {
  name: "push",
  needs: [chatFeature],
  loadLeader: () => import("./leader.ts"),
};
