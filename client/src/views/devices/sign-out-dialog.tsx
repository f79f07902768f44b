/** Confirms signing out another of the user's devices, and explains the limits of that. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { type Overlay, useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Unlocked } from "./unlocked.tsx";
import { FormError } from "../../ui/form.tsx";

export interface SignOutDialogProps extends Omit<Extract<Overlay, { kind: "sign out" }>, "kind"> {
  readonly onClose: () => void;
}

export function SignOutDialog({ device, name, onClose }: SignOutDialogProps) {
  const { app, show } = useAppNavigation();
  const [state, setState] = useState<"asking" | "busy" | "failed">("asking");
  const signOut = (secret: string | undefined) => {
    setState("busy");
    app.devices
      .manager()
      .then((manager) => manager.signOut(device, secret))
      .then(
        () => show({ kind: "settings", section: "devices" }),
        () => setState("failed"),
      );
  };
  return (
    <Dialog title={t("Sign out {name}?", { name })} onClose={onClose}>
      <Unlocked to="sign out a device" onClose={onClose}>
        {(secret) => (
          <div className="dialog-content">
            <p>
              {t(
                "The next time Skein connects on that device, it erases all its spaces, keys, notes and messages. It first tries for up to a minute to send unsent changes. Your other devices keep everything.",
              )}
            </p>
            <p className="panel-quiet">
              {t(
                "Until then, anyone who can unlock that device can read its data. Signing out does not change your keys, so anyone who copied them can still read and write as you. If the device is lost or stolen, revoke it.",
              )}
            </p>
            {state === "failed" && (
              <FormError>
                {t("That could not be saved on this device. Please try again.")}
              </FormError>
            )}
            <div className="dialog-actions">
              <Button startsFocused onPress={() => show({ kind: "settings", section: "devices" })}>
                {t("Not now")}
              </Button>
              <Button look="danger" isBusy={state === "busy"} onPress={() => signOut(secret)}>
                {t("Sign out")}
              </Button>
            </div>
          </div>
        )}
      </Unlocked>
    </Dialog>
  );
}
