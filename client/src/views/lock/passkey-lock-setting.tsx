/** Chooses whether one of the user's passkeys unlocks this device, as its passphrase does. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { requestPasskey } from "../../platform/webauthn.ts";
import { Switch } from "../../ui/field.tsx";
import { FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { useRecoveryMeans } from "../devices/passkey-hooks.ts";
import { passkeysAt } from "../devices/passkey-status.ts";
import { requestFailures } from "../devices/passkey-text.ts";

export function PasskeyLockSetting(): ReactNode {
  const { lock } = useApp();
  const isOn = useObservable(lock.state).hasPasskey === true;
  const passkeys = passkeysAt(useRecoveryMeans().means, location.hostname);
  const [problem, setProblem] = useState<string>();
  if (!isOn && passkeys.length === 0) return null;
  const change = async (turnsOn: boolean): Promise<void> => {
    setProblem(undefined);
    if (!turnsOn) return lock.removePasskey();
    const given = await requestPasskey(passkeys.map(({ credential }) => credential));
    return typeof given === "string" ? setProblem(requestFailures[given]) : lock.setPasskey(given);
  };
  return (
    <>
      <Switch
        isOn={isOn}
        onChange={(turnsOn) =>
          void change(turnsOn).catch(() => setProblem(t("That could not be saved.")))
        }
      >
        {t("Also unlock with my passkey")}
      </Switch>
      <FormError>{problem}</FormError>
    </>
  );
}
