/** Has the user enter the recovery words from their copy, and then deletes them from all devices. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useApp } from "../common/app-context.ts";
import { mixUpText, wrongRecoveryWordsText } from "./linking-text.ts";
import { WordsField } from "./words-field.tsx";

interface ConfirmWordsProps {
  readonly onBack: () => void;
  readonly onConfirmed: () => void;
}

export function ConfirmWords({ onBack, onConfirmed }: ConfirmWordsProps): ReactNode {
  const app = useApp();
  const [words, setWords] = useState("");
  const [state, setState] = useState<"asking" | "busy" | "wrong" | "failed">("asking");
  const confirm = (): void => {
    if (state === "busy" || words === "") return;
    setState("busy");
    app.devices
      .manager()
      .then((manager) => manager.protect(words, { here: { kind: "none" }, removesElsewhere: true }))
      .then((isSaved) => (isSaved ? onConfirmed() : setState("wrong")))
      .catch(() => setState("failed"));
  };
  return (
    <Form className="dialog-content" onSubmit={confirm}>
      <p className="panel-quiet">
        {t(
          "Skein then deletes the words from your devices, so that a lost device can be fully shut out. It asks for them or your passkey to link, revoke, sign out or back up.",
        )}
      </p>
      <WordsField
        value={words}
        onChange={(text) => {
          setWords(text);
          if (state === "wrong") setState("asking");
        }}
        hint={t("Enter them from the copy that you saved. It may be the only one afterwards.")}
        problem={
          state === "wrong" ? (mixUpText(words, "recovery") ?? wrongRecoveryWordsText) : undefined
        }
      />
      {state === "failed" && (
        <FormError>{t("That could not be saved. Please try again.")}</FormError>
      )}
      <div className="dialog-actions">
        <Button look="quiet" onPress={onBack}>
          {t("Show the words")}
        </Button>
        <Button submits look="primary" isBusy={state === "busy"} isDisabled={words === ""}>
          {t("Confirm the words")}
        </Button>
      </div>
    </Form>
  );
}
