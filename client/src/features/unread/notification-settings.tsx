/** Whether this device notifies, how much it shows, and when it is to be quiet. */
import { useEffect, useState } from "react";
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
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import type { NotifyPermission } from "../../platform/ports.ts";
import { PushSettings } from "./push-settings.tsx";
import "./notification-settings.css";

const notSaved = "The switch could not be saved.";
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
    attempt(app.setSetting(quietKey, quietValue(hours)), "The quiet hours could not be saved.");
  return (
    <>
      <div className="field">
        <Switch isOn={isOn} onChange={(on) => attempt(switchTo(on), notSaved)}>
          Notify me on this device
        </Switch>
        <p className="field-hint" aria-live="polite">
          {hintFor(permission)}
        </p>
        {isOn && (
          <Switch
            isOn={notifies === "text"}
            onChange={(shows) => attempt(set(shows ? "text" : "names"), notSaved)}
          >
            Show what messages say
          </Switch>
        )}
        {isOn && me !== undefined && <PushSettings device={me.device} />}
      </div>
      <div className="field">
        <Switch isOn={quiet !== undefined} onChange={(on) => setQuiet(on ? night : undefined)}>
          Quiet hours
        </Switch>
        {quiet !== undefined && <Hours kept={quiet} onChange={setQuiet} />}
        <p className="field-hint">
          Then none of your devices notifies you. What comes meanwhile is there as unread.
        </p>
      </div>
    </>
  );
}

interface HoursProps {
  readonly kept: QuietHours;
  readonly onChange: (hours: QuietHours) => void;
}

function Hours({ kept, onChange }: HoursProps) {
  // The setting follows when it is on the disk: put back meanwhile, it would undo the digit or the field before.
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
        // Empty while only a part of it is typed.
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
      <label>From{field("from")}</label>
      <label>to{field("to")}</label>
    </div>
  );
}

/** A person changes it in the browser's own settings, and comes back. `asked`: and did not answer. */
function usePermission() {
  const app = useApp();
  const [permission, setPermission] = useState<NotifyPermission | "asked">();
  useEffect(() => {
    const look = () => {
      app.notifyPermission(false).then(
        (now) =>
          setPermission((before) => (now === "default" && before === "asked" ? before : now)),
        () => setPermission("missing"),
      );
    };
    look();
    addEventListener("focus", look);
    return () => removeEventListener("focus", look);
  }, [app]);
  const ask = async () => {
    const answer = await app.notifyPermission(true);
    setPermission(answer === "default" ? "asked" : answer);
    return answer;
  };
  return { permission, ask };
}

function hintFor(permission: NotifyPermission | "asked" | undefined): string {
  switch (permission) {
    case "denied":
      return "Your browser blocks notifications from this address. Open its settings for the site, beside the address, allow notifications there, and switch this on again.";
    case "missing":
      return "This browser has no notifications here. On an iPhone or iPad install Skein first: Share, then Add to Home Screen. A private window has none either.";
    case "asked":
      return "You have not allowed it in your browser yet. Switch this on again to be asked once more.";
    default:
      return "Of new messages while you are not looking.";
  }
}
