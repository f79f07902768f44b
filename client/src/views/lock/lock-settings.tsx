/** The passphrase section of Settings: the idle timeout, locking now, and changing it. */
import { t } from "../../language/t.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { PasskeyLockSetting } from "./passkey-lock-setting.tsx";

const idleOptions = [
  { value: "5", label: t("5 minutes of inactivity") },
  { value: "15", label: t("15 minutes of inactivity") },
  { value: "60", label: t("1 hour of inactivity") },
  { value: "never", label: t("Closing the browser only") },
] as const;

export function LockSettings() {
  const { lock } = useApp();
  const { show } = useAppNavigation();
  const { hasPassphrase, idleMinutes } = useObservable(lock.state);
  return (
    <section className="field" aria-labelledby="lock-settings">
      <h3 className="field-label" id="lock-settings">
        {t("Device passphrase")}
      </h3>
      {hasPassphrase && (
        <Choice
          label={t("Lock after")}
          value={idleOptions.find(({ value }) => value === String(idleMinutes))?.value ?? "never"}
          options={idleOptions}
          onChange={(value) =>
            attempt(
              lock.setIdleMinutes(value === "never" ? undefined : Number(value)),
              t("That could not be saved."),
            )
          }
        />
      )}
      <p className="field-hint">
        {hasPassphrase
          ? t("Data on this device is encrypted. Unlocking one tab unlocks them all.")
          : t("Without a passphrase, anyone using this browser can read your data.")}
      </p>
      <div className="button-row">
        {hasPassphrase && <Button onPress={() => void lock.lockNow()}>{t("Lock now")}</Button>}
        <Button onPress={() => show({ kind: "passphrase" })}>
          {hasPassphrase ? t("Change or remove") : t("Set a passphrase")}
        </Button>
      </div>
      {hasPassphrase && <PasskeyLockSetting />}
    </section>
  );
}
