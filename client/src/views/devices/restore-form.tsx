/** A form that restores the user's identity and spaces from a backup file. */
import { useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { faultOf } from "./backup-text.ts";
import { Form } from "../../ui/form.tsx";

export function RestoreForm({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const picker = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const [passphrase, setPassphrase] = useState("");
  const [doing, setDoing] = useState<string>();
  const [problem, setProblem] = useState<string>();
  return (
    <Form
      className="linking stack-loose"
      onSubmit={() => {
        if (file === undefined || doing !== undefined) return;
        setProblem(undefined);
        setDoing(t("Restoring the keys …"));
        const onSpace = (space: string): void => setDoing(t("Restoring {space} …", { space }));
        app.backups.restore(file, { passphrase, onSpace }).catch((error: unknown) => {
          setDoing(undefined);
          setProblem(
            faultOf(error) ??
              t("The backup could not be restored. Check that this device has enough storage."),
          );
        });
      }}
    >
      <div className="linking-file">
        <input
          ref={picker}
          type="file"
          hidden
          aria-label={t("Backup file")}
          onChange={({ target }) => setFile(target.files?.[0])}
        />
        <Button isDisabled={doing !== undefined} onPress={() => picker.current?.click()}>
          {file === undefined ? t("Choose file") : t("Choose another")}
        </Button>
        <bdi>{file?.name}</bdi>
      </div>
      <TextField
        label={t("Passphrase")}
        value={passphrase}
        onChange={setPassphrase}
        problem={problem}
        hint={t("The passphrase you set for this backup.")}
      />
      <p className="field-hint">
        {t(
          "If the backup is from another address, its spaces will sync through {host}. Members who stay at the old address may not see your changes.",
          { host: location.host },
        )}
      </p>
      {doing !== undefined && <output className="field-hint">{doing}</output>}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose} isDisabled={doing !== undefined}>
          {t("Back")}
        </Button>
        <Button
          submits
          look="primary"
          isBusy={doing !== undefined}
          isDisabled={file === undefined || passphrase === ""}
        >
          {t("Restore backup")}
        </Button>
      </div>
    </Form>
  );
}
