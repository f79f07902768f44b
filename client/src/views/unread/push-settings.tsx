/** The switch for Web Push on this device. Show it only while notifications are on. */
import { useState } from "react";
import type { DeviceId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { pushKey } from "../../model/settings/push-preferences.ts";
import { browserPush } from "../../platform/browser-push.ts";
import type { PushFailure } from "../../platform/push-port.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";

const problems: Readonly<Record<PushFailure, string>> = {
  unsupported: t(
    "This browser does not support push notifications. On an iPhone or iPad, install Skein first.",
  ),
  "relay off": t("The relay’s operator has turned push notifications off."),
  "service not allowed": t(
    "The relay does not allow this browser’s push service. Ask its operator to add it.",
  ),
  refused: t(
    "Your browser refused to set up push notifications. Check its privacy and notification settings. In Brave, turn on “Use Google services for push messaging”. A firewall or VPN can also block the service.",
  ),
  unreachable: t(
    "The relay or your browser’s push service could not be reached. Check your connection and try again.",
  ),
};

export function PushSettings({ device }: { readonly device: DeviceId }) {
  const app = useApp();
  const isOn = useObservable(app.setting(pushKey(device))) === "1";
  const { hasPassphrase } = useObservable(app.lock.state);
  const [state, setState] = useState<PushFailure | "subscribing">();
  const switchTo = async (on: boolean) => {
    if (state === "subscribing") return;
    if (on) {
      setState("subscribing");
      const result = await browserPush(() => navigator.serviceWorker.ready).subscribe();
      if (typeof result === "string") return setState(result);
      setState(undefined);
    }
    await app.setSetting(pushKey(device), on ? "1" : "");
  };
  return (
    <>
      <Switch
        isOn={isOn}
        onChange={(on) => attempt(switchTo(on), t("The setting could not be saved."))}
      >
        {t("Notify me when Skein is closed")}
      </Switch>
      {state !== undefined && (
        <output className={state === "subscribing" ? "field-hint" : "field-problem"}>
          {state === "subscribing" ? t("Connecting to the push service…") : problems[state]}
        </output>
      )}
      <p className="field-hint">
        {t(
          "Uses your browser’s push service, which cannot read messages. Other members’ devices learn your muted channels, quiet hours and time zone.",
        )}
        {hasPassphrase &&
          ` ${t("Because this device has a passphrase, it shows only “New message”.")}`}
      </p>
    </>
  );
}
