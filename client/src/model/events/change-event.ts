/** Moves, cancels and restores one occurrence of an event, the following ones, or all. */
import type { CalendarEvent, EventChange, Schedule } from "./event.ts";
import { addDays, dayOf, daysBetween, onDay, timeText } from "./event-time.ts";
import { formerSchedulesMax, frequencyOf, successorOf } from "./moved-keys.ts";
import {
  daysOf,
  firstKey,
  isSeries,
  occurrenceOf,
  ownTime,
  type Part,
  partAt,
  partsOf,
  placeAt,
} from "./occurrences.ts";
import { ruleFor, untilOf } from "./rhythms.ts";

type Move = Extract<EventChange, { kind: "move" }>;
type ByKey<T> = Readonly<Record<string, T>> | undefined;

const only = <T>(record: ByKey<T>, keeps: (key: string, value: T) => boolean): ByKey<T> =>
  Object.fromEntries(Object.entries(record ?? {}).filter((entry) => keeps(...entry)));

const withKey = <T>(record: ByKey<T>, key: string, value: T | undefined): ByKey<T> =>
  value === undefined ? only(record, (other) => other !== key) : { ...record, [key]: value };

export function changeEvent(
  event: CalendarEvent,
  change: Exclude<EventChange, { kind: "choose" }>,
): CalendarEvent | "gone" | "overlaps" {
  const isAll =
    change.kind !== "restore" &&
    (change.scope === "all" || (change.scope === "following" && change.key <= firstKey(event)));
  const isWhole = isAll || !isSeries(event);
  const key = isWhole ? firstKey(event) : change.key;
  if (!isWhole && occurrenceOf(event, key, "UTC") === undefined) return "gone";
  switch (change.kind) {
    case "restore":
      return restore(event, key);
    case "cancel":
      if (isWhole) return { ...event, isCancelled: true };
      return change.scope === "one" ? cancelOne(event, key) : cancelFrom(event, dayOf(key));
    case "move":
      if (!isWhole && change.scope === "one") return moveOne(event, change);
      return moveFrom(event, { ...change, key: dayOf(key) }, isWhole);
  }
}

const cancelOne = (event: CalendarEvent, key: string): CalendarEvent => ({
  ...event,
  exceptions: withKey(event.exceptions, key, "cancelled"),
  cancelledTimes: withKey(event.cancelledTimes, key, ownTime(event, key)),
});

function cancelFrom(event: CalendarEvent, from: string): CalendarEvent {
  const following = { ...event.following, [from]: "cancelled" as const };
  const cancelledSchedules = { ...event.cancelledSchedules };
  for (const [day, next] of Object.entries(event.following ?? {})) {
    if (day < from || next === "cancelled") continue;
    following[day] = "cancelled";
    cancelledSchedules[day] = next;
  }
  return { ...event, following, cancelledSchedules };
}

/** Undoes the widest cancellation, so that restoring a series keeps its cancelled holidays. */
function restore(event: CalendarEvent, key: string): CalendarEvent {
  if (event.isCancelled) return { ...event, isCancelled: undefined };
  const { from, isCancelled } = partAt(partsOf(event), key);
  if (!isCancelled)
    return { ...event, exceptions: withKey(event.exceptions, key, ownTime(event, key)) };
  const schedules = only(event.cancelledSchedules, (day) => day >= from);
  return { ...event, following: { ...withKey(event.following, from, undefined), ...schedules } };
}

function moveOne(event: CalendarEvent, { key, when, place = "" }: Move): CalendarEvent {
  const scheduled = occurrenceOf({ ...event, exceptions: undefined }, key, "UTC");
  const isRegular = scheduled !== undefined && timeText(scheduled.time) === timeText(when);
  return {
    ...event,
    exceptions: withKey(event.exceptions, key, isRegular ? undefined : when),
    places: withKey(event.places, key, place === placeAt(event, key) ? undefined : place),
  };
}

function moveFrom(event: CalendarEvent, move: Move, isWhole: boolean): CalendarEvent | "overlaps" {
  const { key, when, repeat, place = "" } = move;
  const parts = partsOf(event);
  const old = partAt(parts, key);
  const day = dayOf(when.start);
  const from = isWhole ? "" : day < key ? day : key;
  if (!isWhole && parts.some((part) => daysOf(part, day, addDays(key, -1)).length > 0))
    return "overlaps";
  const earlierPlaces = only(event.followingPlaces, (other) => other < from);
  const placed: CalendarEvent =
    place === placeAt(event, key)
      ? event
      : isWhole
        ? { ...event, place, followingPlaces: undefined }
        : { ...event, followingPlaces: withKey(earlierPlaces, from, place) };
  if (timeText(onDay(old.when, key)) === timeText(when) && old.repeat === repeat) return placed;

  const former = { when: onDay(old.when, key), repeat: old.repeat };
  const rule = repeat && withRemainingCount(repeat, old, key);
  const schedule = withMovedEnd({ when, repeat: rule }, former);
  const keepsDays = day === key && withUntil(old.repeat, "") === withUntil(repeat, "");
  const kept = Object.fromEntries(
    Object.entries(event.following ?? {}).flatMap(([other, next]): [string, typeof next][] => {
      if (other < from) return [[other, next]];
      if (other <= key) return [];
      if (next === "cancelled") return [[other, next]];
      return keepsDays ? [[other, withSameEdit(next, former, schedule)]] : [];
    }),
  );
  const moved: CalendarEvent = {
    ...placed,
    ...(isWhole ? { ...schedule, following: kept } : { following: withKey(kept, from, schedule) }),
    exceptions: replacesOwnTime(event, move, former)
      ? withKey(event.exceptions, key, undefined)
      : event.exceptions,
  };
  if (keepsDays) return moved;
  const history = Object.entries(withKey(event.formerSchedules, day, former) ?? {});
  return {
    ...rekeyed(moved, (other) => {
      const part = partAt(parts, other);
      // A later part has already moved, so its occurrences go to the nearest days.
      return part.from > key
        ? successorOf(moved, other, part, dayOf(part.when.start))
        : successorOf(moved, other, former, day);
    }),
    ...(old.repeat && { formerSchedules: Object.fromEntries(history.slice(-formerSchedulesMax)) }),
  };
}

/**
 * Whether a new schedule replaces an earlier move of its first occurrence. That needs the user to
 * have chosen this occurrence, and to have given it another day, or other hours on its usual day.
 */
function replacesOwnTime(event: CalendarEvent, move: Move, former: Schedule): boolean {
  const { key, scope, when, repeat } = move;
  const own = event.exceptions?.[key];
  if (own === undefined || own === "cancelled") return false;
  if (repeat === undefined) return true;
  if (scope === "all") return false;
  if (dayOf(when.start) !== key) return true;
  return dayOf(own.start) === key && timeText(when) !== timeText(former.when);
}

const withUntil = (rule: string | undefined, until: string): string | undefined =>
  rule && ruleFor("other", "", until, rule);

/** Gives a later part of the series the new hours or the new end, and keeps its days. */
function withSameEdit(later: Schedule, before: Schedule, after: Schedule): Schedule | "cancelled" {
  const [day, until] = [dayOf(later.when.start), untilOf(after.repeat)];
  const hasNewEnd = until !== untilOf(before.repeat);
  if (hasNewEnd && until !== "" && until < day) return "cancelled";
  return {
    when: timeText(before.when) === timeText(after.when) ? later.when : onDay(after.when, day),
    repeat: hasNewEnd ? withUntil(later.repeat, until) : later.repeat,
  };
}

/** Extends an end that the user left alone, if the last occurrence would move past it. */
function withMovedEnd(schedule: Schedule, former: Schedule): Schedule {
  const { when, repeat } = schedule;
  const [first, until] = [dayOf(when.start), untilOf(former.repeat)];
  if (until === "" || until !== untilOf(repeat) || frequencyOf(schedule) !== frequencyOf(former))
    return schedule;
  const days = daysOf(former, dayOf(former.when.start), until);
  // A start at or after the second occurrence is meant to skip some.
  if (first === days[0] || first >= (days[1] ?? first)) return schedule;
  // The first Wednesday of a month can be six days after the day that the shift suggests.
  const limit = addDays(until, daysBetween(dayOf(former.when.start), first) + 7);
  const last = daysOf({ when, repeat: withUntil(repeat, "") }, first, limit)[days.length - 1] ?? "";
  return last > until ? { when, repeat: withUntil(repeat, last) } : schedule;
}

function withRemainingCount(rule: string, old: Part, key: string): string {
  return rule.replace(/(?<=COUNT=)\d+/u, (count) => {
    const { when, repeat } = old;
    const used = daysOf({ when, repeat }, dayOf(when.start), addDays(key, -1)).length;
    return String(Math.max(1, Number(count) - used));
  });
}

/** Exceptions and answers stay with their occurrences when those move to other days. */
function rekeyed(event: CalendarEvent, keyOf: (key: string) => string): CalendarEvent {
  const mapped = <T>(record: ByKey<T>): ByKey<T> =>
    Object.fromEntries(Object.entries(record ?? {}).map(([key, value]) => [keyOf(key), value]));
  const following = Object.entries(event.following ?? {}).map(
    ([day, next]) => [next === "cancelled" ? keyOf(day) : day, next] as const,
  );
  return {
    ...event,
    following: Object.fromEntries(following),
    exceptions: mapped(event.exceptions),
    cancelledTimes: mapped(event.cancelledTimes),
    places: mapped(event.places),
    titles: mapped(event.titles),
    invitations: event.invitations?.map((one) => ({ ...one, keys: one.keys.map(keyOf) })),
  };
}
