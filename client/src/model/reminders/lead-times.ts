/** Decides how long before each occurrence of an event the user is reminded. */
import { type CalendarEvent, type EventTime, isAllDay, type Schedule } from "../events/event.ts";
import { addDays, dayMs, instantOf, isDay, minuteMs, spanOf } from "../events/event-time.ts";
import { currentKey } from "../events/moved-keys.ts";
import { isSeries } from "../events/occurrences.ts";
import { morningOf } from "./reminder.ts";
import { type EventChoices, type LeadTime, leadTimeOf, silenced } from "./reminder-settings.ts";

const usualLeadTime = "60";

export const dueMsFor = (time: EventTime, leadMs: number, zone: string): number =>
  isAllDay(time)
    ? instantOf(morningOf(addDays(time.start, leadMs < dayMs ? 0 : -1)), zone)
    : spanOf(time, zone).startMs - leadMs;

/** False if that reminder's time has passed. */
export const willCome = (
  leadTime: LeadTime,
  time: EventTime,
  nowMs: number,
  zone: string,
): boolean => leadTime === "none" || dueMsFor(time, Number(leadTime) * minuteMs, zone) > nowMs;

/** The usual lead time, or the longest shorter one that has not passed. */
export const suggestedLeadTime = (time: EventTime, nowMs: number, zone: string): LeadTime =>
  ([usualLeadTime, "10", "0"] as const).find((each) => willCome(each, time, nowMs, zone)) ?? "none";

/** The lead time for a new event: the user's choice, unless no occurrence would get it. */
export function newLeadTime(
  { when, repeat }: Schedule,
  chosen: LeadTime | undefined,
  nowMs: number,
  zone: string,
): LeadTime {
  if (chosen && (repeat !== undefined || willCome(chosen, when, nowMs, zone))) return chosen;
  const suggested = suggestedLeadTime(when, nowMs, zone);
  return suggested === "none" && repeat !== undefined ? usualLeadTime : suggested;
}

/** The names in `choices` that apply to an occurrence. The first one counts. */
export function answerNamesOf(event: CalendarEvent, choices: EventChoices, key: string): string[] {
  const isFor = (keys: readonly string[]): boolean => !isSeries(event) || keys.includes(key);
  const cards = (event.invitations ?? []).filter(({ keys }) => isFor(keys));
  const days = [...choices.keys()].filter((name) => isDay(name.slice(0, 10)));
  return [
    ...cards.map(({ message }) => message).toReversed(),
    ...days.filter((day) => isFor([currentKey(event, day)])),
  ].filter((name) => choices.has(name));
}

/**
 * An answer can silence its occurrence. Otherwise the user's choice for the series applies. Without
 * one, the user is reminded of a series while they are going to any of its dates.
 */
export function leadTimeAt(event: CalendarEvent, choices: EventChoices, key: string): LeadTime {
  const [name] = answerNamesOf(event, choices, key);
  const answer = name && choices.get(name);
  if (answer === silenced) return "none";
  const chosen = choices.get("") ?? answer;
  if (chosen !== undefined) return leadTimeOf(chosen);
  return [...choices.values()].some((value) => value !== silenced) ? usualLeadTime : "none";
}
