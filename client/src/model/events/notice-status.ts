/** Judges an earlier notice by what it states: its dates, or only its place. */
import type { EventNotice, NoticeDate } from "../chat/event-notice.ts";
import type { CalendarEvent, Occurrence } from "./event.ts";
import { addDays, dayMs, dayOf } from "./event-time.ts";
import { currentKey } from "./moved-keys.ts";
import { appliesTo, saysOff, timesOf } from "./notices.ts";
import {
  comingOccurrences,
  invitedOccurrence,
  occurrenceOf,
  occurrencesIn,
} from "./occurrences.ts";
import { type Plan, planOf } from "./told.ts";

type Change = Plan | "cancelled" | undefined;

/** The series without the changes to single dates. */
const scheduled = (event: CalendarEvent): CalendarEvent => ({
  ...event,
  exceptions: undefined,
  places: undefined,
});

/** The occurrences that start at a notice's time, and then those that were scheduled for it. */
function startingAt(event: CalendarEvent, start: string, zone: string): Occurrence[] {
  const dayStartMs = Date.parse(dayOf(start));
  const range = { fromMs: dayStartMs - dayMs, toMs: dayStartMs + 2 * dayMs, zone };
  return [event, scheduled(event)]
    .flatMap((each) => occurrencesIn(each, range))
    .filter(({ time }) => timesOf(time)[0] === start);
}

const firstPlanFrom = (event: CalendarEvent, key: string, zone: string): Plan | undefined =>
  comingOccurrences(
    event,
    Date.parse(dayOf(key)) - 7 * dayMs,
    zone,
    1,
    (each) => !each.isCancelled && each.key >= key,
  )[0];

/** The key that a date of a series has now, or else the day from which to look for the next. */
function seriesKeyOf(event: CalendarEvent, { start }: NoticeDate, zone: string): string {
  const [occurrence] = startingAt(event, start, zone);
  if (occurrence) return occurrence.key;
  // An instant's day in UTC can differ from its key by one.
  const days = [0, -1, 1].map((shift) => addDays(dayOf(start), shift));
  return days.map((day) => currentKey(event, day)).find((key, at) => key !== days[at]) ?? days[0]!;
}

/** What a notice about one date can mean. Empty if that is unknown. */
function singlesOf(notice: EventNotice, event: CalendarEvent, zone: string): Occurrence[] {
  const invitation = event.invitations?.find(({ message }) => message === notice.card?.message);
  if (invitation) return [invitedOccurrence(event, invitation, zone) ?? []].flat();
  const { start, former } = notice.dates[0]!;
  const found = startingAt(event, start, zone);
  const meant = found.length === 0 && former ? startingAt(event, former, zone) : found;
  return meant.flatMap(({ key }) => occurrenceOf(event, key, zone) ?? []);
}

function agrees({ news, place }: EventNotice, date: NoticeDate, plan: Plan | undefined): boolean {
  if (plan === undefined || saysOff(news)) return plan === undefined && saysOff(news);
  const [start, end] = timesOf(plan.time);
  // With a new place or a new rule, the date only says where the change applies.
  const statesTime = news !== "changed" || (date.end ?? date.former) !== undefined;
  if (statesTime && (date.start !== start || (date.end ?? end) !== end)) return false;
  // A long place is cut in the notice.
  if (place?.endsWith("…")) return plan.place?.startsWith(place.slice(0, -1)) === true;
  return place === undefined || place === (plan.place ?? "");
}

function changeOfSeries(notice: EventNotice, event: CalendarEvent, zone: string): Change {
  for (const date of notice.dates) {
    const key = seriesKeyOf(event, date, zone);
    const [regular, actual] = [scheduled(event), event].map((each) =>
      firstPlanFrom(each, key, zone),
    );
    if (agrees(notice, date, regular) || agrees(notice, date, actual)) continue;
    return actual ?? "cancelled";
  }
  return undefined;
}

/** What holds instead, if a notice is no longer true. */
export function changeSince(
  notice: EventNotice,
  event: CalendarEvent | undefined,
  zone: string,
): Change {
  const cancellation = saysOff(notice.news) ? undefined : "cancelled";
  if (event === undefined || event.isCancelled) return cancellation;
  const date = notice.dates[0]!;
  if (date.isOngoing) return changeOfSeries(notice, event, zone);
  const plans = singlesOf(notice, event, zone).map(planOf);
  if (plans.some((plan) => agrees(notice, date, plan))) return undefined;
  const hasCard = event.invitations?.some(({ message }) => message === notice.card?.message);
  return plans.length > 0 || hasCard ? (plans[0] ?? cancellation) : undefined;
}

/** Whether members have yet to choose between rival values for one of a notice's dates. */
export function isInConflict(notice: EventNotice, event: CalendarEvent, zone: string): boolean {
  if (event.conflicts === undefined) return false;
  const keys = notice.dates[0]!.isOngoing
    ? notice.dates.map((date) => seriesKeyOf(event, date, zone))
    : singlesOf(notice, event, zone).map(({ key }) => key);
  return Object.keys(event.conflicts).some(
    (property) => property === "when" || keys.some((key) => appliesTo(property, key)),
  );
}
