/** Starts notifications in the background, since the service worker that serves their code may hang. */
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { Notifier } from "./notifier.ts";

export function inTab(leader: LeaderTab): void {
  const { device } = leader;
  const starting = device.scheduler.retrying(async () => {
    const port = await device.platform.loadNotifications?.();
    if (port === undefined || leader.isClosed) return true;
    leader.register(new Notifier(leader, port));
    return true;
  });
  leader.register(starting).request();
}
