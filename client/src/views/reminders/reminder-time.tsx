/** The time of a message's upcoming reminder, if it has one. */
import { type ReactNode, useMemo } from "react";
import { t } from "../../language/t.ts";
import { dueMsOf, messageReminderKey } from "../../model/reminders/reminder-settings.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";
import { useObservable } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { useApp } from "../common/app-context.ts";

/** 0 if none is set. It can be in the past. */
export function useReminderMs(place: MessagePlace): number {
  const app = useApp();
  const key = messageReminderKey(place);
  return dueMsOf(useObservable(useMemo(() => app.setting(key), [app, key])));
}

export const reminderSetText = (dueMs: number, nowMs: number): string =>
  t("Reminder set: {time}", { time: formatDateTime(dueMs, nowMs) });

export function ReminderTime(props: {
  readonly place: MessagePlace;
  readonly nowMs: number;
}): ReactNode {
  const dueMs = useReminderMs(props.place);
  if (dueMs <= props.nowMs) return null;
  return <span className="text-aside">{reminderSetText(dueMs, props.nowMs)}</span>;
}
