/**
 * Derives the notices that an event needs, by comparing what holds with what its cards' readers
 * were last told.
 */
import { sameValue } from "../../platform/observable.ts";
import type { EventNews, NoticeDate } from "../chat/event-notice.ts";
import {
  type CalendarEvent,
  type EventTime,
  type Invitation,
  isAllDay,
  type Occurrence,
} from "./event.ts";
import { addDays, dayMs, spanOf } from "./event-time.ts";
import { currentKey } from "./moved-keys.ts";
import {
  comingOccurrences,
  firstKey,
  invitedOccurrence,
  isSeries,
  occurrenceOf,
  occurrencesIn,
  partAt,
  partsOf,
} from "./occurrences.ts";
import { parseTold, type Plan, planOf, toldText } from "./told.ts";

interface News {
  readonly news: EventNews;
  readonly date: NoticeDate;
  readonly place: string | undefined;
}

export interface PlannedNotice extends Omit<News, "date"> {
  readonly dates: readonly NoticeDate[];
  /** Its channel gets the notice. */
  readonly invitation: Invitation;
  /** Set if the notice is about that card's occurrence: the values of `told` before and after it. */
  readonly told?: { readonly before: readonly string[]; readonly after: string };
}

export interface Revision {
  readonly before: CalendarEvent;
  readonly after: CalendarEvent;
  /** The property whose conflict a member has resolved. */
  readonly chosen?: string | undefined;
}

interface Reader {
  readonly nowMs: number;
  readonly zone: string;
}

/** How far ahead two schedules are compared. */
const comparedMs = 800 * dayMs;
/** An import can change any number of single dates. */
const singleDatesMax = 10;

/** The start and the end as a notice stores them. */
export function timesOf(time: EventTime): readonly [start: string, end: string] {
  if (isAllDay(time)) return [time.start, addDays(time.start, time.days - 1)];
  const { startMs, endMs } = spanOf(time, "UTC");
  const text = (atMs: number): string =>
    new Date(atMs).toISOString().slice(0, 16) + (time.zone === undefined ? "" : "Z");
  return [text(startMs), text(Math.min(endMs, Date.parse("9999-12-31T23:59Z")))];
}

const noticeStartOf = (time: EventTime): string => timesOf(time)[0];

const lengthOf = (time: EventTime): unknown => (isAllDay(time) ? [time.days] : time.minutes);

/**
 * Undefined if nobody needs to know.
 * @param told several after concurrent notices. Undefined stands for a cancellation.
 */
function newsOf(
  told: readonly (Plan | undefined)[],
  now: Occurrence | undefined,
  isChosen: boolean,
  { nowMs, zone }: Reader,
): News | undefined {
  const plans = told.filter((plan) => plan !== undefined);
  const time = (now ?? plans[0])?.time;
  const isOver = [now, ...plans].every((each) => !each || spanOf(each.time, zone).endMs < nowMs);
  if (time === undefined || isOver) return undefined;
  const [start, end] = timesOf(time);
  const date: NoticeDate = { start, end: undefined, former: undefined, isOngoing: false };
  if (now?.isCancelled !== false)
    return plans.length > 0 || isChosen ? { news: "cancelled", date, place: undefined } : undefined;
  const former = plans.map((plan) => noticeStartOf(plan.time)).find((other) => other !== start);
  const hasNewEnd = plans.some((plan) => !sameValue(lengthOf(plan.time), lengthOf(time)));
  const place = plans.some((plan) => plan.place !== now.place) ? (now.place ?? "") : undefined;
  const details = { date: { ...date, former, end: hasNewEnd ? end : undefined }, place };
  if (plans.length < told.length) return { news: "restored", ...details };
  if (former !== undefined) return { news: "moved", ...details };
  if (hasNewEnd || place !== undefined) return { news: "changed", ...details };
  return isChosen ? { news: "confirmed", ...details } : undefined;
}

const ongoing = (news: News | undefined, isOngoing: boolean): News | undefined =>
  news && { ...news, date: { ...news.date, isOngoing } };

const scheduleOf = (event: CalendarEvent): unknown[] => [
  partsOf(event),
  event.isCancelled === true,
  event.place ?? "",
  event.followingPlaces ?? {},
];

/** The first coming date on which two schedules differ. */
function seriesNews({ before, after }: Revision, reader: Reader): News | undefined {
  const { nowMs, zone } = reader;
  // A date of the past week can have moved to a coming day.
  const fromMs = nowMs - 7 * dayMs;
  const range = { fromMs, toMs: Math.max(nowMs, Date.parse(firstKey(before))) + comparedMs, zone };
  const [old, current] = [occurrencesIn(before, range), occurrencesIn(after, range)];
  const [was, is] = [old.filter(planOf), current.filter(planOf)];
  const without = (all: Occurrence[], others: Occurrence[]): Occurrence[] => {
    const texts = new Set(others.map(toldText));
    return all.filter((each) => !texts.has(toldText(each)));
  };
  const [gone, added] = [without(was, is), without(is, was)];
  const isComing = (each: Occurrence | undefined): boolean => (each?.endMs ?? 0) >= nowMs;
  const successor = ({ key }: Occurrence): Occurrence | undefined =>
    added.find((each) => each.key === key) ??
    added.find((each) => each.key === currentKey(after, key));
  const from = gone.find((each) => isComing(each) || isComing(successor(each)));
  const to = (from && successor(from)) ?? added.find(isComing);
  const isOngoing = Math.max(gone.filter(isComing).length, added.filter(isComing).length) > 1;
  if (from && to) return ongoing(newsOf([from], to, false, reader), isOngoing);
  const first = from ?? to;
  if (first === undefined) return undefined;
  const news = ongoing(newsOf([from], to, false, reader), isOngoing);
  // A new rule can drop or add some of the later dates, and keep the others.
  const isUniform = from
    ? !isOngoing || is.every(({ startMs }) => startMs < from.startMs)
    : old.some(({ startMs }) => startMs === first.startMs);
  return news && (isUniform ? news : { ...news, news: "changed" });
}

const keyIn = (property: string): string => /\d[\dT:-]+/u.exec(property)?.[0] ?? "";
const isSeriesProperty = (name: string): boolean => keyIn(name) === "" || name.includes("from ");
export const appliesTo = (property: string, key: string): boolean =>
  isSeriesProperty(property) ? key >= keyIn(property) : key === keyIn(property);

/** What changed in a series, whether or not the dates have cards. */
function newsOfDates(revision: Revision, reader: Reader): News[] {
  const { before, after, chosen } = revision;
  const { nowMs, zone } = reader;
  if (!isSeries(before) && !isSeries(after)) return [];
  const isRescheduled = !sameValue(scheduleOf(before), scheduleOf(after));
  const series = isRescheduled ? seriesNews(revision, reader) : undefined;
  if (series !== undefined) return [series];
  const keys = [before, after].flatMap((each) =>
    Object.keys({ ...each.exceptions, ...each.places }),
  );
  const singles = [...new Set(keys)].sort().flatMap((key) => {
    const [was, is] = [occurrenceOf(before, key, zone), occurrenceOf(after, key, zone)];
    return newsOf([planOf(was)], is, false, reader) ?? [];
  });
  if (singles.length > 0 || chosen === undefined) return singles.slice(0, singleDatesMax);
  // Both rival values were announced, so the choice is news even if it already applied.
  const [first] = comingOccurrences(after, nowMs, zone, 1, ({ key }) => appliesTo(chosen, key));
  const choice = ongoing(newsOf([planOf(first)], first, true, reader), isSeriesProperty(chosen));
  return choice ? [choice] : [];
}

/** With an unchanged event, the result corrects what concurrent changes have made false. */
export function noticesOf(revision: Revision, reader: Reader): PlannedNotice[] {
  const { before, after, chosen } = revision;
  const latest = after.invitations?.at(-1);
  if (latest === undefined) return [];
  const general = before === after ? [] : newsOfDates(revision, reader);
  const unnamed = new Set(general);
  const replies = (after.invitations ?? []).flatMap((invitation): PlannedNotice[] => {
    const old =
      before.invitations?.find(({ message }) => message === invitation.message) ?? invitation;
    const now = invitedOccurrence(after, invitation, reader.zone);
    const told = old.told ?? [toldText(planOf(invitedOccurrence(before, old, reader.zone)))];
    const isChosen = chosen !== undefined && now !== undefined && appliesTo(chosen, now.key);
    const own = newsOf(told.map(parseTold), now, isChosen, reader);
    if (own === undefined) return [];
    const { news, date, place } = own;
    const first = general.find(
      (each) => each.news === news && (each.date.isOngoing || each.date.start === date.start),
    );
    if (first) unnamed.delete(first);
    const isEnded =
      isSeries(after) &&
      (after.isCancelled ?? (now && partAt(partsOf(after), now.key).isCancelled));
    const dates =
      first && first.date.start !== date.start
        ? [first.date, date]
        : [{ ...date, isOngoing: first?.date.isOngoing ?? isEnded === true }];
    return [
      { news, dates, place, invitation, told: { before: told, after: toldText(planOf(now)) } },
    ];
  });
  // Nobody was asked about these dates yet, but the latest card's chat should know.
  const others = [...unnamed].map(({ date, ...rest }) => ({
    ...rest,
    dates: [date],
    invitation: latest,
  }));
  return [...others, ...replies];
}

export const saysOff = (news: EventNews): boolean => news === "cancelled" || news === "off";

/** Says what holds without naming an action, because the member who posts it has taken none. */
export const asCorrection = (notice: PlannedNotice): PlannedNotice => ({
  ...notice,
  news: saysOff(notice.news) ? "off" : "on",
});
