/**
 * A dialog that shows the twelve recovery words, which are enough to restore the user's identity.
 * They appear only here, and only on request.
 */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import { Unlocked } from "./unlocked.tsx";
import { ConfirmWords } from "./confirm-words.tsx";
import { useRecoveryMeans } from "./passkey-hooks.ts";
import { passkeysAt } from "./passkey-status.ts";
import { KeepWords } from "./keep-words.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { useAreWordsUnsaved } from "./words-reminder.ts";
import { FormError } from "../../ui/form.tsx";
import "./recovery-words.css";

type Shown =
  | { readonly kind: "asking" }
  | { readonly kind: "words"; readonly words: readonly string[] }
  | { readonly kind: "none" };

export function RecoveryWords({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const [shown, setShown] = useState<Shown>({ kind: "asking" });
  const [isConfirming, setConfirming] = useState(false);
  const [wasCopied, setCopied] = useState(false);
  const custody = useObservable(app.account.custody);
  const { means, isLoading } = useRecoveryMeans();
  const isUnsaved = useAreWordsUnsaved() || means?.words === "unsaved";
  const isToConfirm = isUnsaved && shown.kind === "words";
  const show = (secret: string | undefined) => {
    app.account.recoveryWords(secret).then(
      (words) =>
        setShown(
          words === undefined ? { kind: "none" } : { kind: "words", words: words.split(" ") },
        ),
      () => setShown({ kind: "none" }),
    );
  };
  const check = (): void => {
    // Words that are only on the clipboard are not kept, and must not pass the check.
    if (wasCopied) void copyText(" ");
    setConfirming(true);
  };
  if (isConfirming) {
    return (
      <Dialog title={t("Recovery words")} onClose={onClose}>
        <ConfirmWords onBack={() => setConfirming(false)} onConfirmed={onClose} />
      </Dialog>
    );
  }
  if (custody === "none" && !isLoading && passkeysAt(means, location.hostname).length === 0) {
    return (
      <Dialog title={t("Recovery words")} onClose={onClose}>
        <div className="dialog-content">
          <p>
            {t(
              "This device does not store your recovery words, so that you can revoke it if it is lost. If you have not written them down yet, view them on the device that you set up first.",
            )}
          </p>
          <DoneAction onPress={onClose} />
        </div>
      </Dialog>
    );
  }
  return (
    <Dialog title={t("Recovery words")} onClose={onClose}>
      <Unlocked to="see the words" onClose={onClose}>
        {(secret) => (
          <div className="dialog-content">
            <p className="panel-quiet">
              {t(
                "If you lose all your devices, these twelve words bring back your spaces. Keep a copy away from this device. Anyone who has them can read and write as you.",
              )}
            </p>
            {shown.kind === "words" && app.account.isRecoveryRefused() && (
              <FormError>
                {t(
                  "The server does not store your list of spaces yet, so these words would restore only your identity. Join a space at this address, or make a backup.",
                )}
              </FormError>
            )}
            {shown.kind === "words" && (
              <KeepWords words={shown.words} onCopied={() => setCopied(true)} />
            )}
            {shown.kind === "none" && (
              <FormError>{t("This could not be read from the device.")}</FormError>
            )}
            <div className="dialog-actions">
              {shown.kind === "asking" && (
                <Button look="primary" startsFocused onPress={() => show(secret)}>
                  {t("Show the words")}
                </Button>
              )}
              {shown.kind === "asking" || isToConfirm ? (
                <Button look="quiet" onPress={onClose}>
                  {t("Not now")}
                </Button>
              ) : (
                <Button look="primary" onPress={onClose}>
                  {t("Done")}
                </Button>
              )}
              {isToConfirm && (
                <Button look="primary" onPress={check}>
                  {t("I have saved them")}
                </Button>
              )}
            </div>
          </div>
        )}
      </Unlocked>
    </Dialog>
  );
}
