/** Read receipts, direct connections and the device lock. */
import { LockSettings } from "../lock/lock-settings.tsx";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { ReadReceipts } from "./read-receipts.tsx";

export function PrivacySettings() {
  const app = useApp();
  const relayOnly = useObservable(app.relayOnly);
  return (
    <>
      <ReadReceipts />
      <div className="field">
        <Switch
          isOn={relayOnly}
          onChange={(on) => attempt(app.setRelayOnly(on), "The switch could not be saved.")}
        >
          Hide my network address
        </Switch>
        <p className="field-hint">
          This device then reaches others through relays only. Otherwise members of your spaces
          connect with it directly: that is faster and goes on when the relay is down, but their
          devices learn its address.
        </p>
      </div>
      <LockSettings />
    </>
  );
}
