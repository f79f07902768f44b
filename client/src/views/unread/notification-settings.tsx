/** The notification settings: whether this device notifies, previews, and quiet hours. */
import { useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import {
  deviceKey,
  type DeviceNotifies,
  deviceNotifiesOf,
  deviceValue,
  type QuietHours,
  quietHoursOf,
  quietKey,
  quietValue,
} from "../../model/settings/notify-settings.ts";
import { useApp } from "../common/app-context.ts";
import { askToPersistAfter } from "../common/persistence.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import { TaskReminders } from "../reminders/task-reminders.tsx";
import { PushSettings } from "./push-settings.tsx";
import "./notification-settings.css";

const notSaved = t("The setting could not be saved.");
const night: QuietHours = { from: "22:00", to: "07:00" };

export function NotificationSettings() {
  const app = useApp();
  const me = useObservable(app.me);
  const key = me === undefined ? "" : deviceKey(me.device);
  const notifies = deviceNotifiesOf(useObservable(app.setting(key)));
  const quiet = quietHoursOf(useObservable(app.setting(quietKey)));
  const { permission, ask } = usePermission();
  const isOn = notifies !== "off" && permission === "granted";
  const set = (value: DeviceNotifies) => app.setSetting(key, deviceValue(value));
  const switchTo = async (on: boolean) => {
    if (!on) return set("off");
    if ((await ask()) === "granted") await set("text");
  };
  const setQuiet = (hours: QuietHours | undefined) =>
    attempt(app.setSetting(quietKey, quietValue(hours)), t("The quiet hours could not be saved."));
  return (
    <>
      <div className="field">
        <Switch isOn={isOn} onChange={(on) => attempt(switchTo(on), notSaved)}>
          {t("Notify me on this device")}
        </Switch>
        <p className="field-hint" aria-live="polite">
          {hintFor(permission)}
        </p>
        {isOn && (
          <Switch
            isOn={notifies === "text"}
            onChange={(shows) => attempt(set(shows ? "text" : "names"), notSaved)}
          >
            {t("Show message previews")}
          </Switch>
        )}
        {isOn && me !== undefined && <PushSettings device={me.device} />}
      </div>
      <div className="field">
        <Switch isOn={quiet !== undefined} onChange={(on) => setQuiet(on ? night : undefined)}>
          {t("Quiet hours")}
        </Switch>
        {quiet !== undefined && <Hours kept={quiet} onChange={setQuiet} />}
        <p className="field-hint">
          {t("Pause notifications on all your devices. Messages still arrive as unread.")}{" "}
          {t("Calls do not ring during these hours.")}
        </p>
      </div>
      <TaskReminders />
    </>
  );
}

interface HoursProps {
  readonly kept: QuietHours;
  readonly onChange: (hours: QuietHours) => void;
}

function Hours({ kept, onChange }: HoursProps) {
  // Keep the typed value locally. The setting updates only once it is stored, and that stale value
  // would overwrite newer input.
  const [typed, setTyped] = useState<QuietHours>();
  const shown = typed ?? kept;
  const field = (end: keyof QuietHours) => (
    <input
      className="input"
      type="time"
      required
      value={shown[end]}
      onChange={({ target: { value } }) => {
        const now = { ...shown, [end]: value };
        setTyped(now);
        // The value is empty while the time is incomplete.
        if (value !== "") onChange({ from: now.from || kept.from, to: now.to || kept.to });
      }}
    />
  );
  return (
    <div
      className="quiet-hours"
      onBlur={({ currentTarget, relatedTarget }) => {
        if (!currentTarget.contains(relatedTarget)) setTyped(undefined);
      }}
    >
      <label>
        {t("From", { context: "start time" })}
        {field("from")}
      </label>
      <label>
        {t("to", { context: "end time" })}
        {field("to")}
      </label>
    </div>
  );
}

/**
 * Tracks the notification permission, rechecking on focus because the user may change it in the
 * browser's settings. `asked` means that the prompt was dismissed.
 */
function usePermission() {
  const app = useApp();
  const [permission, setPermission] = useState<NotifyPermission | "asked">();
  useEffect(() => {
    const refresh = () => {
      app.notifyPermission(false).then(
        (now) =>
          setPermission((before) => (now === "default" && before === "asked" ? before : now)),
        () => setPermission("missing"),
      );
    };
    refresh();
    addEventListener("focus", refresh);
    return () => removeEventListener("focus", refresh);
  }, [app]);
  const ask = async () => {
    const answer = await app.notifyPermission(true);
    setPermission(answer === "default" ? "asked" : answer);
    if (answer === "granted") askToPersistAfter(app, "notifications");
    return answer;
  };
  return { permission, ask };
}

function hintFor(permission: NotifyPermission | "asked" | undefined): string {
  switch (permission) {
    case "denied":
      return t(
        "Your browser blocks notifications for this site. Allow them in the site settings next to the address bar, then turn this on again.",
      );
    case "missing":
      return t(
        "Notifications are unavailable in this browser or private window. On an iPhone or iPad, install Skein first: Share, then Add to Home Screen.",
      );
    case "asked":
      return t("Your browser needs your permission. Turn this on again and choose Allow.");
    default:
      return t("Get notified of new messages while Skein is in the background.");
  }
}
