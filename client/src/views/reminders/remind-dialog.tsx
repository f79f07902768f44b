/** Sets, shows or cancels the reminder for a message. */
import { type ReactNode, useState } from "react";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { t } from "../../language/t.ts";
import { morningOf } from "../../model/reminders/reminder.ts";
import {
  aheadDays,
  dueValue,
  messageReminderKey,
} from "../../model/reminders/reminder-settings.ts";
import { bookmarkKey, bookmarkValue, type MessagePlace } from "../../model/settings/bookmarks.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import { clock } from "../../platform/clock.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { DeliveryHint } from "./delivery-hint.tsx";
import { reminderSetText, useReminderMs } from "./reminder-time.tsx";

interface RemindDialogProps {
  readonly place: MessagePlace;
  /** When the message disappears. */
  readonly expiresMs: number | undefined;
  readonly onClose: () => void;
}

const inMinutes = (minutes: number): number => clock.now() + minutes * 60_000;
const morningIn = (days: number): string => morningOf(localDay(clock.now(), days));

const options = [
  { value: "soon", label: t("In 20 minutes"), dueMs: () => inMinutes(20) },
  { value: "hour", label: t("In 1 hour"), dueMs: () => inMinutes(60) },
  { value: "tomorrow", label: t("Tomorrow at 9:00"), dueMs: () => Date.parse(morningIn(1)) },
  { value: "week", label: t("In a week, at 9:00"), dueMs: () => Date.parse(morningIn(7)) },
  { value: "custom", label: t("At another time") },
];

export function RemindDialog({
  place,
  expiresMs = Infinity,
  onClose,
}: RemindDialogProps): ReactNode {
  const app = useApp();
  const space = useSpace();
  const nowMs = useNow(60_000);
  const currentMs = useReminderMs(place);
  const [choice, setChoice] = useState("hour");
  const [custom, setCustom] = useState(() => morningIn(1));
  const [problem, setProblem] = useState<string>();
  const save = (value: string, notice: string): void => {
    const saved = app.setSetting(messageReminderKey(place), value).then(async () => {
      // The Saved list is where the user finds the message again.
      if (value !== "") await app.setSetting(bookmarkKey(place), bookmarkValue(clock.now()));
      onClose();
      showNotice(notice);
    });
    attempt(saved, t("That could not be saved."));
  };
  const submit = (): void => {
    const dueMs = options.find(({ value }) => value === choice)?.dueMs?.() ?? Date.parse(custom);
    const isInRange = dueMs > clock.now() && dueMs <= clock.now() + aheadDays * dayMs;
    if (!isInRange) setProblem(t("Choose a time within the next 60 days."));
    else if (dueMs >= expiresMs)
      setProblem(t("This message disappears before then. Choose an earlier time."));
    else save(dueValue(dueMs), reminderSetText(dueMs, nowMs));
  };
  return (
    <Dialog title={t("Remind me")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={submit}>
        {currentMs > nowMs && <p>{reminderSetText(currentMs, nowMs)}</p>}
        <Choice label={t("Reminder")} value={choice} options={options} onChange={setChoice} />
        {choice === "custom" && (
          <label className="field">
            <span className="field-label">{t("Date and time")}</span>
            <input
              className="input"
              type="datetime-local"
              value={custom}
              onChange={({ target }) => setCustom(target.value)}
            />
          </label>
        )}
        {problem !== undefined && <FormError>{problem}</FormError>}
        <DeliveryHint space={space} />
        <div className="dialog-actions">
          {currentMs > nowMs && (
            <Button onPress={() => save("", t("Reminder cancelled."))}>
              {t("Cancel reminder")}
            </Button>
          )}
          <Button look="primary" submits>
            {t("Set reminder")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
