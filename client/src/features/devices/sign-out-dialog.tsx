/** Signing out another device of one's own, with what that does and cannot do. */
import { useState } from "react";
import { type Overlay, useWays } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { outKey } from "../../runtime/api/devices.ts";

export interface SignOutDialogProps extends Omit<Extract<Overlay, { kind: "sign out" }>, "kind"> {
  readonly onClose: () => void;
}

export function SignOutDialog({ device, name, onClose }: SignOutDialogProps) {
  const { app, show } = useWays();
  const [state, setState] = useState<"asking" | "busy" | "failed">("asking");
  const signOut = () => {
    setState("busy");
    app.setSetting(outKey(device), String(Date.now())).then(
      () => show({ kind: "settings" }),
      () => setState("failed"),
    );
  };
  return (
    <Dialog title={`Sign out ${name}?`} onClose={onClose}>
      <div className="dialog-content">
        <p>
          As soon as Skein is opened there with a connection, that device forgets everything stored
          on it: spaces, keys, notes and messages. What was written there and not sent yet goes out
          first, if that takes no more than a minute. Your other devices keep everything.
        </p>
        <p className="panel-quiet">
          Until then whoever can open that device reads what is on it. No keys change: somebody who
          has copied yours from it can still read and write as you, also later. If you fear that,
          begin with new keys as well.
        </p>
        {state === "failed" && (
          <p className="field-problem" role="alert">
            That could not be saved on this device. Please try again.
          </p>
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={() => show({ kind: "new keys" })}>
            New keys …
          </Button>
          <Button startsFocused onPress={() => show({ kind: "settings" })}>
            Not now
          </Button>
          <Button look="danger" isBusy={state === "busy"} onPress={signOut}>
            Sign out
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
