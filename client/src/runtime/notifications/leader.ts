/** Starts notifications in the background, since the service worker that serves their code may hang. */
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { deviceKey, quietKey } from "../../model/settings/notify-settings.ts";
import { nested } from "../../platform/observable.ts";
import { Notifier } from "./notifier.ts";

export function inTab(leader: LeaderTab): void {
  const { engine, device, epoch, onlookers } = leader;
  const { held, link } = engine;
  const starting = device.scheduler.retrying(async () => {
    const port = await device.platform.loadNotifications?.();
    if (port === undefined || leader.isClosed) return true;
    leader.register(
      new Notifier({
        device,
        leaderEpoch: epoch,
        port,
        spaces: held.all,
        summaries: held.summaries,
        status: link.status,
        onlookers,
        notifies: nested(engine.me, (me) => me && engine.setting(deviceKey(me.device))),
        quiet: engine.setting(quietKey),
        settled: async () => held.personal.get()?.ready,
      }),
    );
    return true;
  });
  leader.register(starting).request();
}
