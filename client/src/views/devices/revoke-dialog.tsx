/** Confirms the revocation of one of the person's devices. */
import { type ReactNode, useState } from "react";
import { isLive } from "../../engine/api/passkeys.ts";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Switch } from "../../ui/field.tsx";
import { FormError } from "../../ui/form.tsx";
import { type Overlay, useAppNavigation } from "../common/app-context.ts";
import { remainingRisk } from "./custody-text.ts";
import { EndingLimits, endPasskeys } from "./passkey-ending.tsx";
import { useRecoveryMeans } from "./passkey-hooks.ts";
import { Unlocked } from "./unlocked.tsx";
import { RevocationReview } from "./revocation-progress.tsx";

interface RevokeDialogProps extends Extract<Overlay, { kind: "revoke device" }> {
  readonly onClose: () => void;
}

const problems = {
  offline: t(
    "Nothing was revoked, because this device is not connected to your relay. Connect and try again.",
  ),
  failed: t("That could not be saved on this device. Please try again."),
};

export function RevokeDialog({ device, name, custody, onClose }: RevokeDialogProps): ReactNode {
  const { app, show } = useAppNavigation();
  const [state, setState] = useState<"asking" | "busy" | keyof typeof problems>("asking");
  const passkeys = useRecoveryMeans().means?.passkeys.filter(isLive) ?? [];
  const [endsPasskeys, setEndsPasskeys] = useState(false);
  const back = (): void => show({ kind: "settings", section: "devices" });
  const revoke = (secret: string | undefined): void => {
    setState("busy");
    app.devices
      .manager()
      .then((manager) => manager.revoke(device, secret))
      .then(async (outcome) => {
        if (outcome !== "revoked") return setState(outcome);
        if (endsPasskeys) await endPasskeys(app, passkeys, secret);
        return back();
      })
      .catch(() => setState("failed"));
  };
  return (
    <Dialog title={t("Revoke {name}?", { name })} onClose={onClose}>
      <Unlocked to="revoke a device" onClose={back}>
        {(secret) => (
          <div className="dialog-content">
            <p>
              {t(
                "Your spaces and conversations get new keys. That device can then read nothing new and write nothing. You keep your identity, roles, history and recovery words.",
              )}
            </p>
            <p className="panel-quiet">
              {t(
                "It keeps what it already has, and its unsent changes are never delivered. Spaces that you do not own get new keys when an owner is online. Invite links that you created or used, and all that need no approval, stop working. Revoking cannot be undone.",
              )}
            </p>
            <RevocationReview device={device} />
            <FormError>{remainingRisk(custody)}</FormError>
            {passkeys.length > 0 && (
              <div className="field">
                <Switch isOn={endsPasskeys} onChange={setEndsPasskeys}>
                  {t("Also end my passkeys")}
                </Switch>
                <p className="field-hint">
                  {t(
                    "Anyone who can unlock that device may be able to use them. Sign it out of your password manager before you add a new passkey.",
                  )}
                </p>
                {endsPasskeys && <EndingLimits passkeys={passkeys} />}
              </div>
            )}
            {(state === "offline" || state === "failed") && (
              <FormError>{problems[state]}</FormError>
            )}
            <div className="dialog-actions">
              <Button startsFocused onPress={back}>
                {t("Not now")}
              </Button>
              <Button look="danger" isBusy={state === "busy"} onPress={() => revoke(secret)}>
                {t("Revoke device")}
              </Button>
            </div>
          </div>
        )}
      </Unlocked>
    </Dialog>
  );
}
