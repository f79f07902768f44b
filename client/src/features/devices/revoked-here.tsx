/** Replaces the device list on a device that has been revoked. */
import { type ReactNode, useState } from "react";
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
        Another of your devices revoked this one. You can still read and export what it has. To sync
        again, erase it and link it as a new device.
      </p>
      {isAsked && (
        <FormError>
          {failed
            ? "This device could not be erased. Please try again."
            : "This erases everything on this device, including unsent changes."}
        </FormError>
      )}
      <div className="button-row">
        <Button look="danger" isBusy={busy} onPress={isAsked ? run : () => setAsked(true)}>
          {isAsked ? "Erase and start over" : "Erase this device …"}
        </Button>
      </div>
    </div>
  );
}
