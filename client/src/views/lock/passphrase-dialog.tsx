/** A dialog to set, change or remove this device's passphrase. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Form, FormError } from "../../ui/form.tsx";

const passphraseLengthMin = 8;

export function PassphraseDialog({ onClose }: { readonly onClose: () => void }) {
  const { app, show } = useAppNavigation();
  const { lock } = app;
  const { hasPassphrase: isThere } = useObservable(lock.state);
  // Use the initial value, because `hasPassphrase` changes before the dialog closes.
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
      showNotice(what === "remove" ? t("Passphrase removed.") : t("Passphrase saved."));
    };
    run()
      .catch(() => setProblem("failed"))
      .finally(() => setBusy(undefined));
  };

  return (
    <Dialog title={hadOne ? t("Device passphrase") : t("Set a passphrase")} onClose={onClose}>
      <Form
        className="dialog-content"
        onSubmit={() => {
          if (passphrase.length >= passphraseLengthMin) change("set");
        }}
      >
        {!hadOne && (
          <p className="panel-quiet">
            {t(
              "The passphrase encrypts messages, notes, files and keys on this device. While Skein is locked, no one can read them and no message previews appear. It does not protect against malware or someone using this device while Skein is unlocked.",
            )}
          </p>
        )}
        {hadOne && (
          <TextField
            label={t("Current passphrase")}
            value={before}
            onChange={setBefore}
            isSecret
            startsFocused
            autoComplete="current-password"
            problem={problem === "before" ? t("Incorrect passphrase.") : undefined}
          />
        )}
        <TextField
          label={hadOne ? t("New passphrase") : t("Passphrase")}
          value={passphrase}
          onChange={setPassphrase}
          isSecret
          startsFocused={!hadOne}
          autoComplete="new-password"
          hint={t("Use at least 8 characters, such as four unrelated words.")}
        />
        <TextField
          label={t("Confirm passphrase")}
          value={again}
          onChange={setAgain}
          isSecret
          autoComplete="new-password"
          problem={problem === "again" ? t("The passphrases do not match.") : undefined}
        />
        {!hadOne && (
          <p className="panel-quiet">
            {t("A forgotten passphrase cannot be reset. Write down your recovery words first.")}
          </p>
        )}
        {problem === "failed" && (
          <FormError>
            {t("The change could not be saved. Check that this device has enough storage.")}
          </FormError>
        )}
        <div className="dialog-actions">
          {!hadOne && (
            <Button look="quiet" onPress={() => show({ kind: "recovery words" })}>
              {t("Recovery words")}
            </Button>
          )}
          {hadOne && (
            <Button
              look="danger"
              isBusy={busy === "remove"}
              isDisabled={before === "" || busy === "set"}
              onPress={() => change("remove")}
            >
              {t("Remove passphrase")}
            </Button>
          )}
          <Button
            submits
            look="primary"
            isBusy={busy === "set"}
            isDisabled={passphrase.length < passphraseLengthMin || busy === "remove"}
          >
            {busy === "set"
              ? t("Encrypting …")
              : hadOne
                ? t("Change passphrase")
                : t("Set passphrase")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
