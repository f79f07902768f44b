/** Reviews owners' deletions in the leader tab. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { LeaderModeration } from "./leader-moderation.ts";

export function inSpace({ core, services, sessions }: LedSpace): void {
  services.plugIn(new LeaderModeration(core, sessions));
}
