/** Records which entries have left the device, and restores wrongly cancelled ones. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { Handing } from "./handing.ts";
import { LeaderOutbox } from "./leader-outbox.ts";

export function inSpace(space: LedSpace): void {
  const handing = new Handing(space.core, space.sessions);
  space.services.plugIn(handing, new LeaderOutbox(space, handing));
}
