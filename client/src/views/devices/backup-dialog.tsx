/** A dialog that downloads everything on this device as one file, encrypted with a passphrase. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { saveBlob } from "../files/save-blob.ts";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { isoDay } from "../../ui/time-text.ts";
import { Unlocked } from "./unlocked.tsx";
import { backupDamageText, lackingFilesText } from "./backup-text.ts";
import { Form, FormError } from "../../ui/form.tsx";
import { DoneAction } from "../../ui/dialog-actions.tsx";

/** The minimum passphrase length, about four short words. */
const passphraseLengthMin = 12;

const fileName = (): string => `skein-${isoDay(Date.now())}.backup`;

type State =
  | { readonly kind: "asking"; readonly problem?: string }
  | { readonly kind: "writing"; readonly what?: string }
  | {
      readonly kind: "done";
      readonly damage: string | undefined;
      readonly lacking: string | undefined;
    };

export function BackupDialog({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const me = useObservable(app.me);
  const [passphrase, setPassphrase] = useState("");
  const [state, setState] = useState<State>({ kind: "asking" });
  const isWriting = state.kind === "writing";
  const make = async (secret: string | undefined) => {
    setState({ kind: "writing" });
    if ((await app.account.recoveryWords(secret)) === undefined) {
      const problem = t(
        "Your identity was created before Skein supported backups. Link a second device or export your spaces instead.",
      );
      return setState({ kind: "asking", problem });
    }
    const onSpace = (what: string) => setState({ kind: "writing", what });
    const backup = await app.backups.backUp({ passphrase, onSpace }, secret);
    saveBlob(backup.file, fileName());
    setState({ kind: "done", damage: backupDamageText(backup), lacking: lackingFilesText(backup) });
  };
  return (
    <Dialog title={t("Back up this device")} onClose={onClose}>
      {state.kind === "done" ? (
        <div className="dialog-content">
          <output>
            {t(
              "Your backup is downloading. Store it away from this device and keep the passphrase separately. The file cannot be opened without it.",
            )}
          </output>
          {state.lacking !== undefined && <p>{state.lacking}</p>}
          <FormError>{state.damage}</FormError>
          <DoneAction onPress={onClose} />
        </div>
      ) : (
        <Unlocked to="make a backup" onClose={onClose}>
          {(secret) => (
            <Form
              className="dialog-content"
              onSubmit={() => {
                if (isWriting || passphrase.trim().length < passphraseLengthMin) return;
                make(secret).catch(() =>
                  setState({
                    kind: "asking",
                    problem: t(
                      "The backup could not be saved. Check that there is enough storage.",
                    ),
                  }),
                );
              }}
            >
              <p className="panel-quiet">
                {t(
                  "Save your keys and all spaces on this device, including private conversations and files, in one encrypted file. Use it to continue as {name} on a new device, even without a relay.",
                  { name: me?.name ?? "" },
                )}
              </p>
              <TextField
                label={t("Passphrase")}
                value={passphrase}
                onChange={setPassphrase}
                startsFocused
                hint={t("Use at least 12 characters, such as four unrelated words.")}
                problem={state.kind === "asking" ? state.problem : undefined}
              />
              {isWriting && (
                <output className="field-hint">
                  {state.what === undefined
                    ? t("Backing up the keys …")
                    : t("Backing up {space} …", { space: state.what })}
                </output>
              )}
              <div className="dialog-actions">
                <Button look="quiet" onPress={onClose}>
                  {t("Not now")}
                </Button>
                <Button
                  submits
                  look="primary"
                  isBusy={isWriting}
                  isDisabled={passphrase.trim().length < passphraseLengthMin}
                >
                  {t("Create backup")}
                </Button>
              </div>
            </Form>
          )}
        </Unlocked>
      )}
    </Dialog>
  );
}
