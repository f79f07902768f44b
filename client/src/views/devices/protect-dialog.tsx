/**
 * A dialog that sets how the recovery words are stored. The user must type them, which proves that
 * they have a copy.
 */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import type { Protection } from "../../engine/api/devices.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, Switch, TextField } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { mixUpText, wrongRecoveryWordsText } from "./linking-text.ts";
import { WordsField } from "./words-field.tsx";
import { endWordsReminder } from "./words-reminder.ts";

const charactersMin = 12;
const options = [
  { value: "passphrase", label: t("Store them under a passphrase") },
  { value: "none", label: t("Do not store them") },
  { value: "words", label: t("Store them unprotected") },
] as const;

export function ProtectDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { app, show } = useAppNavigation();
  const custody = useObservable(app.account.custody);
  const [words, setWords] = useState("");
  const [kind, setKind] = useState<Protection["here"]["kind"]>(
    custody === "none" ? "none" : "passphrase",
  );
  const [passphrase, setPassphrase] = useState("");
  const [removesElsewhere, setRemovesElsewhere] = useState(true);
  const [state, setState] = useState<"asking" | "busy" | "wrong" | "failed">("asking");
  const isComplete =
    words !== "" && (kind !== "passphrase" || passphrase.trim().length >= charactersMin);
  const back = (): void => show({ kind: "settings", section: "devices" });
  const save = (): void => {
    if (state === "busy" || !isComplete) return;
    setState("busy");
    const here = kind === "passphrase" ? { kind, passphrase } : { kind };
    app.devices
      .manager()
      .then((manager) => manager.protect(words, { here, removesElsewhere }))
      .then(async (isSaved) => {
        if (isSaved && kind === "words") await endWordsReminder(app);
        return isSaved ? back() : setState("wrong");
      })
      .catch(() => setState("failed"));
  };
  return (
    <Dialog title={t("Protect recovery words")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={save}>
        <p className="panel-quiet">
          {t(
            "A device can be fully revoked only if a thief cannot read your recovery words from it. Once they are protected, Skein asks for them or their passphrase to link, revoke, sign out or back up.",
          )}
        </p>
        <WordsField
          value={words}
          onChange={setWords}
          hint={t("Enter them from the copy that you saved. It may be the only one afterwards.")}
          problem={
            state === "wrong" ? (mixUpText(words, "recovery") ?? wrongRecoveryWordsText) : undefined
          }
        />
        <Choice label={t("On this device")} value={kind} options={options} onChange={setKind} />
        {kind === "passphrase" && (
          <TextField
            label={t("Recovery passphrase")}
            value={passphrase}
            onChange={setPassphrase}
            isSecret
            hint={t(
              "Use at least 12 characters, and do not save it on this device. If you forget it, use the words.",
            )}
          />
        )}
        <Switch isOn={removesElsewhere} onChange={setRemovesElsewhere}>
          {t("Delete unprotected copies on my other devices")}
        </Switch>
        {state === "failed" && (
          <FormError>{t("That could not be saved. Please try again.")}</FormError>
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={back}>
            {t("Not now")}
          </Button>
          <Button submits look="primary" isBusy={state === "busy"} isDisabled={!isComplete}>
            {t("Save")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
