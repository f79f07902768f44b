/** Records which entries have left the device, and restores wrongly cancelled ones. */
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { Handing } from "./handing.ts";
import { LeaderOutbox } from "./leader-outbox.ts";

export function inSpace(space: LedSpace): void {
  const { core, replica, services } = space;
  const { effects } = services;
  const handing = new Handing(core, space.sessions);
  const onRestored = (entries: readonly ReadyEntry[]): void => space.announce(entries);
  services.plugIn(handing, new LeaderOutbox({ core, replica, handing, effects, onRestored }));
}
