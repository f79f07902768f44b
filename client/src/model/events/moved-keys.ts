/** Keeps exceptions and answers with their occurrences when a series moves to other days. */
import type { CalendarEvent, Schedule } from "./event.ts";
import { addDays, dayOf, daysBetween, isDay } from "./event-time.ts";
import { daysOf, partAt, partsOf } from "./occurrences.ts";

export const formerSchedulesMax = 4;

const has = (schedule: Schedule, key: string): boolean =>
  isDay(key) && daysOf(schedule, key, key).length > 0;

export const frequencyOf = ({ repeat = "" }: Schedule): string | undefined =>
  repeat
    .match(/FREQ=\w+|INTERVAL=(?!1\b)\d+/gu)
    ?.sort()
    .join();

/**
 * The day that takes the place of `key`, or `key` itself if there is none.
 * @param old a former schedule, whose first occurrence moved to `movedTo`.
 */
export function successorOf(
  event: CalendarEvent,
  key: string,
  old: Schedule,
  movedTo: string,
): string {
  const parts = partsOf(event);
  if (!has(old, key) || has(partAt(parts, key), key)) return key;
  const shifted = addDays(key, daysBetween(dayOf(old.when.start), movedTo));
  const { when, repeat } = partAt(parts, shifted);
  // Beyond the end of a series, the nearest day would be its last, which is another occurrence.
  const next = { when, repeat: repeat?.replaceAll(/;(?:UNTIL|COUNT)=\w+/gu, "") };
  if (shifted !== movedTo && frequencyOf(old) !== frequencyOf(next)) return key;
  // The first Wednesday of a month can be six days before its first Tuesday.
  const near = daysOf(next, addDays(shifted, -7), addDays(shifted, 7));
  const distance = (day: string): number => Math.abs(daysBetween(shifted, day));
  return near.toSorted((a, b) => distance(a) - distance(b))[0] ?? key;
}

/** Translates a key from a member who had not seen the latest moves. */
export function currentKey(event: CalendarEvent, key: string): string {
  const former = Object.entries(event.formerSchedules ?? {}).findLast(([, old]) => has(old, key));
  return former ? successorOf(event, key, former[1], former[0]) : key;
}
