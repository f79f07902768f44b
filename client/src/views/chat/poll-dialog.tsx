/** A dialog that creates a poll. */
import { type ReactNode, useState } from "react";
import { pollOptionsMax, pollText } from "@skein/shared/chat/poll.ts";
import { t } from "../../language/t.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import { SubmitAction } from "../../ui/dialog-actions.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Switch, TextField } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";

interface PollDialogProps {
  readonly channel: OpenChannel;
  readonly onSent: () => void;
  readonly onClose: () => void;
}

export function PollDialog({ channel, onSent, onClose }: PollDialogProps): ReactNode {
  const draft = useFormDraft(`poll/${channel.id}`, {
    question: "",
    fields: ["", ""],
    allowsSeveral: false,
  });
  const { question, fields, allowsSeveral } = draft.values;
  const [problem, setProblem] = useState<string>();
  const change = (at: number, text: string): void => {
    const next = fields.with(at, text);
    const needsField = next.at(-1) !== "" && next.length < pollOptionsMax;
    draft.change({ fields: needsField ? [...next, ""] : next });
    setProblem(undefined);
  };
  const send = async (): Promise<void> => {
    const options = fields.map((text) => text.trim()).filter(Boolean);
    if (question.trim() === "") return setProblem(t("Enter a question."));
    if (options.length < 2) return setProblem(t("Enter at least two options."));
    if (new Set(options).size < options.length) return setProblem(t("Two options are the same."));
    const result = await channel.post(
      pollText(question, options, { allowsSeveral }).toWellFormed(),
      channel.draft.get().answers,
    );
    if (result.kind !== "posted") return setProblem(t("The poll could not be saved."));
    channel.changeDraft({ answers: undefined });
    draft.discard();
    onSent();
    onClose();
  };
  return (
    <Dialog title={t("New poll")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={() => void send()}>
        <TextField
          label={t("Question")}
          hint={t("Votes show names, and can change until you close the poll.")}
          value={question}
          onChange={(next) => draft.change({ question: next })}
          maxLength={300}
          spellCheck
          startsFocused
        />
        {fields.map((text, at) => (
          <TextField
            key={at}
            label={t("Option {number}", { number: at + 1 })}
            value={text}
            onChange={(next) => change(at, next)}
            maxLength={150}
            spellCheck
          />
        ))}
        <Switch isOn={allowsSeveral} onChange={(isOn) => draft.change({ allowsSeveral: isOn })}>
          {t("Allow several answers")}
        </Switch>
        <FormError>{problem}</FormError>
        <SubmitAction>{t("Post poll")}</SubmitAction>
      </Form>
    </Dialog>
  );
}
