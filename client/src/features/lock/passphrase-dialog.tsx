/** Setting, changing and taking away the passphrase of this device. */
import { useState } from "react";
import { useWays } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";

const lettersMin = 8;

export function PassphraseDialog({ onClose }: { readonly onClose: () => void }) {
  const { app, show } = useWays();
  const { lock } = app;
  const { hasPassphrase: isThere } = useObservable(lock.state);
  // It is there before the dialog is gone.
  const [hadOne] = useState(isThere);
  const [before, setBefore] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [again, setAgain] = useState("");
  const [busy, setBusy] = useState<"set" | "remove">();
  const [problem, setProblem] = useState<"before" | "again" | "failed">();

  const change = (what: "set" | "remove") => {
    if (busy !== undefined) return;
    if (what === "set" && passphrase !== again) return setProblem("again");
    setBusy(what);
    setProblem(undefined);
    const run = async () => {
      if (hadOne && !(await lock.isPassphrase(before))) return setProblem("before");
      if (what === "remove") await lock.removePassphrase();
      else await lock.setPassphrase(passphrase);
      onClose();
      tell(
        what === "remove"
          ? "This device has no passphrase any more."
          : "This device asks for the passphrase from now on.",
      );
    };
    run()
      .catch(() => setProblem("failed"))
      .finally(() => setBusy(undefined));
  };

  return (
    <Dialog title={hadOne ? "Passphrase of this device" : "Set a passphrase"} onClose={onClose}>
      <form
        className="dialog-content"
        onSubmit={(event) => {
          event.preventDefault();
          if (passphrase.length >= lettersMin) change("set");
        }}
      >
        {!hadOne && (
          <p className="panel-quiet">
            Messages, notes, files and keys on this device are sealed with it. While Skein is locked
            nobody can read them, and no notification comes. It does not help against somebody who
            uses this device while Skein is open, nor against harmful software.
          </p>
        )}
        {hadOne && (
          <TextField
            label="Passphrase until now"
            value={before}
            onChange={setBefore}
            isSecret
            startsFocused
            autoComplete="current-password"
            problem={problem === "before" ? "That is not the passphrase." : undefined}
          />
        )}
        <TextField
          label={hadOne ? "New passphrase" : "Passphrase"}
          value={passphrase}
          onChange={setPassphrase}
          isSecret
          startsFocused={!hadOne}
          autoComplete="new-password"
          hint="At least eight letters; four words that have nothing to do with each other are good."
        />
        <TextField
          label="Once more"
          value={again}
          onChange={setAgain}
          isSecret
          autoComplete="new-password"
          problem={problem === "again" ? "The two are not the same." : undefined}
        />
        {!hadOne && (
          <p className="panel-quiet">
            Nobody can reset it. Write down your recovery words first: with them you come back if
            you forget it.
          </p>
        )}
        {problem === "failed" && (
          <p className="field-problem" role="alert">
            That could not be written. Is there room on this device?
          </p>
        )}
        <div className="dialog-actions">
          {!hadOne && (
            <Button look="quiet" onPress={() => show({ kind: "recovery words" })}>
              Recovery words
            </Button>
          )}
          {hadOne && (
            <Button
              look="danger"
              isBusy={busy === "remove"}
              isDisabled={before === "" || busy === "set"}
              onPress={() => change("remove")}
            >
              Remove it
            </Button>
          )}
          <Button
            submits
            look="primary"
            isBusy={busy === "set"}
            isDisabled={passphrase.length < lettersMin || busy === "remove"}
          >
            {busy === "set" ? "Sealing …" : hadOne ? "Change it" : "Set it"}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
