/**
 * Asks for the recovery words, or their passphrase, before rendering its children. It skips the
 * question if this device can use the words by itself.
 */
import { type ReactNode, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Form } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { mixUpText, wrongRecoveryWordsText } from "./linking-words.ts";

interface UnlockedProps {
  /** Completes "To …", such as "link a device". */
  readonly to: string;
  readonly onClose: () => void;
  /** `secret` stays in memory only while this component is mounted. */
  readonly children: (secret: string | undefined) => ReactNode;
}

export function Unlocked({ to, onClose, children }: UnlockedProps): ReactNode {
  const app = useApp();
  const custody = useObservable(app.custody);
  const [secret, setSecret] = useState<string>();
  const [text, setText] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  if (secret !== undefined || custody === "words" || custody === "keys") return children(secret);
  const isSealed = custody === "passphrase";
  const unlock = (): void => {
    if (isBusy || text === "") return;
    setBusy(true);
    app
      .recoveryWords(text)
      .then((words) => {
        setSecret(words);
        const wrong = isSealed ? "Incorrect passphrase." : wrongRecoveryWordsText;
        if (words === undefined) setProblem(mixUpText(text, "recovery") ?? wrong);
      })
      .catch(() => setProblem("That could not be checked. Try again with your recovery words."))
      .finally(() => setBusy(false));
  };
  return (
    <Form className="dialog-content unlock-form" onSubmit={unlock}>
      <p className="panel-quiet">
        {isSealed
          ? `To ${to}, enter the passphrase that protects your recovery words.`
          : `To ${to}, enter your recovery words or use a managing device, usually the one you set up first.`}
      </p>
      <TextField
        label={isSealed ? "Recovery passphrase" : "Your recovery words"}
        value={text}
        onChange={setText}
        isSecret={isSealed}
        startsFocused
        hint={isSealed ? "Your recovery words work too." : "This device will not store them."}
        problem={problem}
      />
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          Not now
        </Button>
        <Button submits look="primary" isBusy={isBusy} isDisabled={text === ""}>
          Continue
        </Button>
      </div>
    </Form>
  );
}
