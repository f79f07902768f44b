/** Read receipts, presence, direct connections, spell checking and the device lock. */
import { t } from "../../language/t.ts";
import { hideLocationKey } from "../../engine/api/blocking.ts";
import { LockSettings } from "../lock/lock-settings.tsx";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { checksSpelling, setSpellCheck } from "../../ui/spell-check.ts";
import { ReadReceipts } from "./read-receipts.tsx";
import { PhotoLocation } from "./photo-location.tsx";

export function PrivacySettings() {
  const app = useApp();
  const relayOnly = useObservable(app.relayOnly);
  const isChecking = useObservable(checksSpelling);
  const isHidden = useObservable(app.setting(hideLocationKey));
  return (
    <>
      <ReadReceipts />
      <div className="field">
        <Switch
          isOn={!isHidden}
          onChange={(on) =>
            attempt(
              app.setSetting(hideLocationKey, on ? "" : "1"),
              t("The setting could not be saved."),
            )
          }
        >
          {t("Show which channel or note I have open")}
        </Switch>
        <p className="field-hint">
          {t(
            "This includes your typing and your cursor, but not read receipts. In a space with someone you have blocked, it is hidden from everyone.",
          )}
        </p>
      </div>
      <PhotoLocation />
      <div className="field">
        <Switch
          isOn={relayOnly}
          onChange={(on) => attempt(app.setRelayOnly(on), t("The setting could not be saved."))}
        >
          {t("Hide my IP address")}
        </Switch>
        <p className="field-hint">
          {t(
            "Connect only through the server. Direct connections are faster and work when the server is down, but reveal your IP address to other members.",
          )}{" "}
          {t(
            "While this is on, you can make and answer calls only if the server is set up to forward them (TURN).",
          )}
        </p>
      </div>
      <div className="field">
        <Switch
          isOn={isChecking}
          onChange={(on) => attempt(setSpellCheck(on), t("The setting could not be saved."))}
        >
          {t("Check spelling on this device")}
        </Switch>
        <p className="field-hint">
          {t(
            "Some browsers send what you type to their maker for spell checking. Passphrases and recovery words are never checked.",
          )}
        </p>
      </div>
      <LockSettings />
    </>
  );
}
