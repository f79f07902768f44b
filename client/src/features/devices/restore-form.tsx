/** Somebody comes back by the file that they have made on another device. */
import { useRef, useState } from "react";
import { useApp } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { faultOf } from "./backup-words.ts";

export function RestoreForm({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const picker = useRef<HTMLInputElement>(null);
  const [file, setFile] = useState<File>();
  const [passphrase, setPassphrase] = useState("");
  const [doing, setDoing] = useState<string>();
  const [problem, setProblem] = useState<string>();
  return (
    <form
      className="linking"
      onSubmit={(event) => {
        event.preventDefault();
        if (file === undefined || doing !== undefined) return;
        setProblem(undefined);
        setDoing("the keys");
        app.restore(file, { passphrase, onSpace: setDoing }).catch((error: unknown) => {
          setDoing(undefined);
          setProblem(
            faultOf(error) ?? "It could not be brought back. Is there room on this device?",
          );
        });
      }}
    >
      <div className="linking-file">
        <input
          ref={picker}
          type="file"
          hidden
          aria-label="The file"
          onChange={({ target }) => setFile(target.files?.[0])}
        />
        <Button isDisabled={doing !== undefined} onPress={() => picker.current?.click()}>
          {file === undefined ? "Choose the file" : "Choose another"}
        </Button>
        <bdi>{file?.name}</bdi>
      </div>
      <TextField
        label="Passphrase"
        value={passphrase}
        onChange={setPassphrase}
        problem={problem}
        hint="The one that you gave it when you made it."
      />
      {doing !== undefined && (
        <output className="field-hint">
          Bringing back <bdi>{doing}</bdi> …
        </output>
      )}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose} isDisabled={doing !== undefined}>
          Back
        </Button>
        <Button
          submits
          look="primary"
          isBusy={doing !== undefined}
          isDisabled={file === undefined || passphrase === ""}
        >
          Bring everything back
        </Button>
      </div>
    </form>
  );
}
