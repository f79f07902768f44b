/** The reminders of one event's upcoming occurrences. */
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { dateLocale } from "../../language/date-locale.ts";
import { type CalendarEvent, isAllDay, type Occurrence } from "../events/event.ts";
import { minuteMs } from "../events/event-time.ts";
import { occurrencesIn } from "../events/occurrences.ts";
import { lineageOf } from "../note/derived-ids.ts";
import { readableDay } from "../text/date-text.ts";
import { dueMsFor, leadTimeAt } from "./lead-times.ts";
import type { Reminder } from "./reminder.ts";
import { aheadDays, type EventChoices } from "./reminder-settings.ts";

interface RemindedEvent {
  readonly event: CalendarEvent;
  readonly title: string;
  readonly place: Extract<Reminder["place"], { kind: "note" }>;
  readonly choices: EventChoices;
}

/** A late reminder is useful until the event ends, and for this long after a short one starts. */
const lateMs = 15 * 60_000;
/** Leaves room in a preview for the time. */
const titleUnitsMax = 100;

export function eventReminders(
  { event, title, place, choices }: RemindedEvent,
  nowMs: number,
  zone: string,
): Reminder[] {
  const range = { fromMs: nowMs - lateMs, toMs: nowMs + (aheadDays + 1) * dayMs, zone };
  return occurrencesIn(event, range)
    .filter(({ isCancelled }) => !isCancelled)
    .flatMap((occurrence) => {
      const { key, time, startMs, endMs } = occurrence;
      const leadTime = leadTimeAt(event, choices, key);
      if (leadTime === "none") return [];
      const leadMs = Number(leadTime) * minuteMs;
      if (startMs - leadMs >= nowMs + aheadDays * dayMs) return [];
      const name = (occurrence.title ?? title).slice(0, titleUnitsMax).toWellFormed();
      return {
        subject: `event ${lineageOf(place.note)} ${key}`,
        place,
        dueMs: dueMsFor(time, leadMs, zone),
        expiresMs: Math.min(Math.max(endMs, startMs + lateMs), startMs + dayMs),
        text: [name, startText(occurrence, zone), occurrence.place].filter(Boolean).join(" · "),
      };
    });
}

/** By zone, because creating a format is slow. */
const formats = new Map<string, Intl.DateTimeFormat>();

function startText({ time, startMs }: Occurrence, timeZone: string): string {
  if (isAllDay(time)) return readableDay(time.start);
  const format =
    formats.get(timeZone) ??
    new Intl.DateTimeFormat(dateLocale(), {
      timeZone,
      dateStyle: "medium",
      timeStyle: "short",
      // As elsewhere in the app, the system chooses between 12 and 24 hours.
      hourCycle: new Intl.DateTimeFormat([], { hour: "numeric" }).resolvedOptions().hourCycle,
    });
  formats.set(timeZone, format);
  return format.format(startMs);
}
