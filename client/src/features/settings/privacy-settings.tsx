/** Read receipts, direct connections and the device lock. */
import { LockSettings } from "../lock/lock-settings.tsx";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { ReadReceipts } from "./read-receipts.tsx";
import { PhotoLocation } from "./photo-location.tsx";

export function PrivacySettings() {
  const app = useApp();
  const relayOnly = useObservable(app.relayOnly);
  return (
    <>
      <ReadReceipts />
      <PhotoLocation />
      <div className="field">
        <Switch
          isOn={relayOnly}
          onChange={(on) => attempt(app.setRelayOnly(on), "The setting could not be saved.")}
        >
          Hide my IP address
        </Switch>
        <p className="field-hint">
          Connect only through relays. Direct connections are faster and work when the relay is
          down, but reveal your IP address to other members.
        </p>
      </div>
      <LockSettings />
    </>
  );
}
