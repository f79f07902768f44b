/** Restores the user's identity on a new device from their recovery words. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { Form } from "../../ui/form.tsx";
import { useApp } from "../common/app-context.ts";
import { linkingRefusalText, mixUpText } from "./linking-text.ts";
import { WordsField } from "./words-field.tsx";
import { endWordsReminder } from "./words-reminder.ts";

interface RecoverFormProps {
  readonly words: string;
  readonly onChange: (words: string) => void;
  readonly onClose: () => void;
}

export function RecoverForm({ words, onChange, onClose }: RecoverFormProps): ReactNode {
  const app = useApp();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const isEmpty = words.trim() === "";
  const recover = (): void => {
    if (isEmpty || isBusy) return;
    const mixUp = mixUpText(words, "recovery");
    setProblem(mixUp);
    if (mixUp !== undefined) return;
    setBusy(true);
    app.account
      .link(words)
      .then((result) => {
        // The user has a copy of the words. If this is not saved, Settings only understate that.
        if (result === "restored") endWordsReminder(app).catch(() => {});
        else if (result.kind === "refusal") setProblem(linkingRefusalText(result));
      })
      .catch(() => setProblem(t("The browser could not save it. Please try again.")))
      .finally(() => setBusy(false));
  };
  return (
    <Form className="stack-loose" onSubmit={recover}>
      <WordsField
        value={words}
        onChange={(text) => {
          setProblem(undefined);
          onChange(text);
        }}
        hint={t("Type or paste the twelve words that you saved.")}
        problem={problem}
      />
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          {t("Back")}
        </Button>
        <Button submits look="primary" isDisabled={isEmpty} isBusy={isBusy}>
          {t("Continue")}
        </Button>
      </div>
    </Form>
  );
}
