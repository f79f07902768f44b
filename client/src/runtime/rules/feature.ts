/** Decides who may moderate, and which posts and notes owners have refused or deleted. */
import type { Feature } from "../../engine/feature.ts";
import { addRules } from "./channel-rules.ts";

export const rulesFeature: Feature = {
  name: "rules",
  core: addRules,
  loadLeader: () => import("./leader.ts"),
};
