/** Everything on this device as one file that only a passphrase opens, on the person's own disk. */
import { useState } from "react";
import { saveBlob } from "../files/save-file.ts";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { isoDay } from "../../ui/time-words.ts";
import { damageWords } from "./backup-words.ts";

/** Four short words have as many. */
const lettersMin = 12;

type State =
  | { readonly kind: "asking"; readonly problem?: string }
  | { readonly kind: "writing"; readonly what: string }
  | { readonly kind: "done"; readonly damage: string | undefined };

export function BackupDialog({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const me = useObservable(app.me);
  const [passphrase, setPassphrase] = useState("");
  const [state, setState] = useState<State>({ kind: "asking" });
  const isWriting = state.kind === "writing";
  const make = async () => {
    setState({ kind: "writing", what: "the keys" });
    if ((await app.recoveryWords()) === undefined) {
      const problem =
        "You have used Skein since before there were backups. Link a second device instead, or export your spaces.";
      return setState({ kind: "asking", problem });
    }
    const onSpace = (what: string) => setState({ kind: "writing", what });
    const backup = await app.backUp({ passphrase, onSpace });
    saveBlob(backup.file, `skein-${isoDay(Date.now())}.backup`);
    setState({ kind: "done", damage: damageWords(backup) });
  };
  return (
    <Dialog title="Back up this device" onClose={onClose}>
      {state.kind === "done" ? (
        <div className="dialog-content">
          <output>
            Your browser saves it now. Keep it where this device is not, and the passphrase
            elsewhere: nobody can open the file without it.
          </output>
          {state.damage !== undefined && (
            <p className="field-problem" role="alert">
              {state.damage}
            </p>
          )}
          <div className="dialog-actions">
            <Button look="primary" startsFocused onPress={onClose}>
              Done
            </Button>
          </div>
        </div>
      ) : (
        <form
          className="dialog-content"
          onSubmit={(event) => {
            event.preventDefault();
            if (isWriting || passphrase.trim().length < lettersMin) return;
            make().catch(() =>
              setState({ kind: "asking", problem: "It could not be written. Is there room?" }),
            );
          }}
        >
          <p className="panel-quiet">
            One file with all your spaces as they are here, private conversations and files too, and
            with your keys. It brings you back on a new device, {me?.name}, also without a relay.
          </p>
          <TextField
            label="Passphrase"
            value={passphrase}
            onChange={setPassphrase}
            startsFocused
            hint="At least twelve letters: four words that have nothing to do with each other, for example."
            problem={state.kind === "asking" ? state.problem : undefined}
          />
          {isWriting && (
            <output className="field-hint">
              Writing <bdi>{state.what}</bdi> …
            </output>
          )}
          <div className="dialog-actions">
            <Button look="quiet" onPress={onClose}>
              Not now
            </Button>
            <Button
              submits
              look="primary"
              isBusy={isWriting}
              isDisabled={passphrase.trim().length < lettersMin}
            >
              Make the backup
            </Button>
          </div>
        </form>
      )}
    </Dialog>
  );
}
