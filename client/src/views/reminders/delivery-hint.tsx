/** Says whether a space's reminders reach this device while the app is closed. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { pushKey } from "../../model/settings/push-preferences.ts";
import type { ReminderDelivery } from "../../runtime/reminders/api.ts";
import type { Space } from "../../engine/space.ts";
import { useMaybeObservable, useObservable, useShown } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { useReminders } from "./use-reminders.ts";

const hints: Readonly<Record<ReminderDelivery, string>> = {
  scheduled: t("Reminders for the next 60 days arrive even if Skein is closed."),
  waiting: t("Until the relay confirms your reminders, they may arrive only while Skein is open."),
  "push off": t(
    "Push notifications are off on this device, so Skein can remind you only while it is open.",
  ),
  unsupported: t(
    "This relay cannot send reminders, so Skein can remind you only while it is open.",
  ),
  full: t("The relay has no room for all your reminders. Some arrive only while Skein is open."),
  removed: t("You were removed from this space, so Skein can remind you only while it is open."),
};

export function DeliveryHint({ space }: { readonly space: Space }): ReactNode {
  const app = useApp();
  const me = useObservable(app.me);
  const wantsPush = useMaybeObservable(me && app.setting(pushKey(me.device))) === "1";
  const state = useMaybeObservable(useReminders()?.state);
  const isConnected = useShown(space.sync, ({ network }) => network.kind === "connected");
  const known = state?.delivery.get(space.within ?? space.tag) ?? "waiting";
  // A reminder that is about to be set would not reach the relay.
  const delivery = known === "scheduled" && !isConnected ? "waiting" : known;
  return (
    <p className="field-hint" aria-live="polite">
      {hints[wantsPush || delivery === "removed" ? delivery : "push off"]}
    </p>
  );
}
