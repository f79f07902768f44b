/** Replaces the device list on a device that has been revoked. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { FormError } from "../../ui/form.tsx";
import { useAction } from "../../ui/use-action.ts";
import { useApp } from "../common/app-context.ts";

export function RevokedHere(): ReactNode {
  const app = useApp();
  const [isAsked, setAsked] = useState(false);
  const { busy, failed, run } = useAction(() => app.lock.erase());
  return (
    <div className="stack">
      <p>
        {t(
          "Another of your devices revoked this one. You can still read and export what it has. To sync again, erase it and link it as a new device.",
        )}
      </p>
      {isAsked && (
        <FormError>
          {failed
            ? t("This device could not be erased. Please try again.")
            : t("This erases everything on this device, including unsent changes.")}
        </FormError>
      )}
      <div className="button-row">
        <Button look="danger" isBusy={busy} onPress={isAsked ? run : () => setAsked(true)}>
          {isAsked ? t("Erase and start over") : t("Erase this device …")}
        </Button>
      </div>
    </div>
  );
}
