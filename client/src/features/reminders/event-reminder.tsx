/** The user's own reminder for all occurrences of an event. */
import { type ReactNode, useMemo } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import {
  eventReminderKey,
  type LeadTime,
  leadTimeOf,
  leadTimeValue,
} from "../../model/reminders/reminder-settings.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Choice, type ChoiceProps } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { DeliveryHint } from "./delivery-hint.tsx";

interface EventReminderProps {
  readonly space: Space;
  readonly note: DocumentId;
  readonly isAllDay: boolean;
}

const timedOptions: ChoiceProps<LeadTime>["options"] = [
  { value: "none", label: t("No reminder") },
  { value: "0", label: t("At the start") },
  { value: "10", label: t("10 minutes before") },
  { value: "60", label: t("1 hour before") },
  { value: "1440", label: t("1 day before") },
];

const allDayOptions: typeof timedOptions = [
  { value: "none", label: t("No reminder") },
  { value: "60", label: t("On the day, at 9:00") },
  { value: "1440", label: t("The day before, at 9:00") },
];

export function EventReminder({ space, note, isAllDay }: EventReminderProps): ReactNode {
  const app = useApp();
  const key = eventReminderKey(space, note);
  const leadTime = leadTimeOf(useObservable(useMemo(() => app.setting(key), [app, key])));
  // Nothing reminds of the events in a space that the user was removed from.
  if (useObservable(space.isRemoved)) return null;
  const options = isAllDay ? allDayOptions : timedOptions;
  return (
    <div className="field">
      <Choice
        label={t("Reminder")}
        value={options.some(({ value }) => value === leadTime) ? leadTime : "60"}
        options={options}
        onChange={(chosen) =>
          attempt(app.setSetting(key, leadTimeValue(chosen)), t("That could not be saved."))
        }
      />
      {leadTime !== "none" && <DeliveryHint space={space} />}
    </div>
  );
}
