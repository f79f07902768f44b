/** The user's own reminder for an event. */
import type { ReactNode } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import {
  type CalendarEvent,
  type EventTime,
  isAllDay,
  type Occurrence,
} from "../../model/events/event.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { isSeries } from "../../model/events/occurrences.ts";
import { answerNamesOf, leadTimeAt, willCome } from "../../model/reminders/lead-times.ts";
import {
  answerKey,
  eventChoicesIn,
  eventReminderKey,
  type LeadTime,
  leadTimeValue,
  silenced,
} from "../../model/reminders/reminder-settings.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Choice, type ChoiceProps } from "../../ui/field.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { DeliveryHint } from "./delivery-hint.tsx";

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

interface ReminderChoiceProps {
  readonly time: EventTime;
  /** Later dates can use a lead time that has passed for this one. */
  readonly isRepeated: boolean;
  readonly value: LeadTime;
  readonly onChange: (leadTime: LeadTime) => void;
}

export function ReminderChoice({
  time,
  isRepeated,
  value,
  onChange,
}: ReminderChoiceProps): ReactNode {
  const nowMs = useNow(60_000);
  const all = isAllDay(time) ? allDayOptions : timedOptions;
  const shown = all.some((option) => option.value === value) ? value : "60";
  const options = all.flatMap((option) => {
    if (willCome(option.value, time, nowMs, ownZone())) return option;
    const label = t("{reminder} (passed for this date)", { reminder: option.label });
    return isRepeated || option.value === shown ? { ...option, label } : [];
  });
  return <Choice label={t("Reminder")} value={shown} options={options} onChange={onChange} />;
}

interface EventReminderProps {
  readonly space: Space;
  readonly note: DocumentId;
  readonly event: CalendarEvent;
  readonly occurrence: Occurrence;
}

export function EventReminder({ space, note, event, occurrence }: EventReminderProps): ReactNode {
  const app = useApp();
  const key = eventReminderKey(space, note);
  const choices =
    eventChoicesIn(useObservable(app.settings) ?? new Map()).get(key) ?? new Map<string, string>();
  // Nothing reminds of the events in a space that the user was removed from.
  if (useObservable(space.isRemoved)) return null;
  const leadTime = leadTimeAt(event, choices, occurrence.key);
  const choose = async (chosen: LeadTime): Promise<void> => {
    await app.setSetting(key, leadTimeValue(chosen));
    for (const name of answerNamesOf(event, choices, occurrence.key))
      if (choices.get(name) === silenced) await app.setSetting(answerKey(space, note, name), "");
  };
  return (
    <div className="field">
      <ReminderChoice
        time={occurrence.time}
        isRepeated={isSeries(event)}
        value={leadTime}
        onChange={(chosen) => attempt(choose(chosen), t("That could not be saved."))}
      />
      {leadTime !== "none" && <DeliveryHint space={space} />}
    </div>
  );
}
