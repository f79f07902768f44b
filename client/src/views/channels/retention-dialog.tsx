/** A dialog that sets how long a channel's new messages are retained before they disappear. */
import { useState } from "react";
import { expiryDaysMax } from "@skein/shared/crdt/op/expiry.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { retentionText } from "../common/retention-text.ts";
import { useSpace } from "../common/app-context.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, TextField } from "../../ui/field.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { wasFocusedByPointer } from "../../ui/pointer.ts";
import { Form, FormError } from "../../ui/form.tsx";
import { SubmitAction } from "../../ui/dialog-actions.tsx";
import { useParts } from "../common/use-parts.ts";

const presetDays = [0, 1, 7, 30, 90];
const custom = "own";

const forEverHint = t(
  "Choose a time limit to make new messages disappear for everyone. Messages already set to disappear still will.",
);
const daysHint = t(
  "After this time, messages and their files are deleted from all devices and the relay, even if someone has not seen them. New members and devices may see only the most recent ones. Earlier messages are not affected. People can still copy a message before it disappears.",
);

export interface RetentionDialogProps {
  readonly channel: DocumentId;
  readonly onClose: () => void;
}

export function RetentionDialog({ channel, onClose }: RetentionDialogProps) {
  const space = useSpace();
  const parts = useParts(channel);
  const [before] = useState(
    () => space.chat.channels.get().find(({ id }) => id === channel)?.stays?.days ?? 0,
  );
  const [isFromHint] = useState(() => document.activeElement?.matches(".stays-hint") === true);
  const [choice, setChoice] = useState(presetDays.includes(before) ? `${before}` : custom);
  const [typed, setTyped] = useState(`${before || 14}`);
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  const days = Number(choice === custom ? typed.trim() : choice);
  const isDays = Number.isInteger(days) && days <= expiryDaysMax && (days > 0 || choice !== custom);
  const save = () => {
    if (busy) return;
    if (!isDays)
      return setProblem(t("Enter a whole number of days from 1 to {max}.", { max: expiryDaysMax }));
    if (days === before) return onClose();
    setBusy(true);
    const saved = () => {
      onClose();
      // Turning expiry off removes the button beside the composer, which had the focus.
      if (isFromHint && days === 0 && !wasFocusedByPointer()) {
        focusWhenFree(() => document.querySelector(".composer-field"));
      }
    };
    Promise.all(parts.map((part) => part.space.catalog.setStays(part.id, days))).then(saved, () => {
      setBusy(false);
      setProblem(t("That could not be saved. Please try again."));
    });
  };
  return (
    <Dialog title={t("Disappearing messages")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={save}>
        <Choice
          label={t("Keep new messages")}
          value={choice}
          options={[
            ...presetDays.map((each) => ({ value: `${each}`, label: retentionText(each) })),
            { value: custom, label: t("Custom") },
          ]}
          onChange={(next) => {
            setChoice(next);
            setProblem(undefined);
          }}
        />
        {choice === custom && (
          <TextField
            label={t("Days")}
            value={typed}
            onChange={(next) => {
              setTyped(next);
              setProblem(undefined);
            }}
            maxLength={4}
            startsFocused
            problem={problem}
          />
        )}
        <p className="field-hint">{choice === "0" ? forEverHint : daysHint}</p>
        {choice !== custom && problem !== undefined && <FormError>{problem}</FormError>}
        <SubmitAction isBusy={busy}>{t("Save")}</SubmitAction>
      </Form>
    </Dialog>
  );
}
