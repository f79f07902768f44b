/** Words the preview and the result of a calendar import. */
import { t } from "../../language/t.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { propertiesOf } from "../../model/events/event-properties.ts";
import { readableDay } from "../../model/text/date-text.ts";
import type { CalendarImport, CalendarPreview, PreviewedEvent } from "../../runtime/events/api.ts";
import { repeatText, whenText } from "../events/event-text.ts";

export interface PreviewGroup {
  readonly id: string;
  readonly label: string;
  /** A file can have thousands, so their lines are worded only when they are shown. */
  readonly events: readonly { readonly title: string; readonly lines: () => string[] }[];
  readonly startsOpen: boolean;
}

/** Longer lists start closed, so that the other groups stay in view. */
const openEventsMax = 3;
const datesMax = 5;

const factsOf = (event: CalendarEvent): string =>
  [whenText(event.when), event.repeat && repeatText(event), event.place]
    .filter(Boolean)
    .join(" · ");

/** The days of the single occurrences that differ. */
function changedDays(before: CalendarEvent, after: CalendarEvent): string[] {
  const [old, now] = [propertiesOf(before), propertiesOf(after)];
  const days = [...old.keys(), ...now.keys()]
    .filter((name) => old.get(name) !== now.get(name))
    .flatMap((name) => /^(?:except|place|title) (\d{4}-\d\d-\d\d)/u.exec(name)?.[1] ?? []);
  return [...new Set(days)].sort();
}

function linesOf({ event, before, isPrivate }: PreviewedEvent): string[] {
  const lines = [factsOf(event)];
  if (isPrivate) lines.push(t("Marked as private"));
  if (before === undefined || event.isCancelled) return lines;
  const [former, days] = [factsOf(before), changedDays(before, event)];
  if (before.isCancelled) lines.push(t("No longer cancelled"));
  if (former !== lines[0]) lines.push(t("Before: {details}", { details: former }));
  if (days.length > 0) {
    const dates = days.slice(0, datesMax).map((day) => readableDay(day));
    if (days.length > datesMax) dates.push("…");
    lines.push(t("Changed dates: {dates}", { dates: dates.join(" · ") }));
  }
  if (event.conflicts)
    lines.push(t("The version here stays where it conflicts. The event will offer both."));
  return lines;
}

export const failedGroup = (failed: CalendarImport["failed"]): PreviewGroup => ({
  id: "failed",
  label: t("Cannot be imported: {count}", { count: failed.length }),
  events: failed.map(({ title, reason }) => ({ title, lines: () => [reason] })),
  startsOpen: failed.length <= openEventsMax,
});

/** Only the groups that have events. */
export function previewGroups(preview: CalendarPreview): PreviewGroup[] {
  const { changed = [], cancelled = [] } = Object.groupBy(preview.updated, ({ event }) =>
    event.isCancelled ? "cancelled" : "changed",
  );
  const { added, missing, past, known } = preview;
  const group = (id: string, events: readonly PreviewedEvent[], label: string): PreviewGroup => ({
    id,
    label,
    events: events.map((each) => ({ title: each.title, lines: () => linesOf(each) })),
    startsOpen: events.length <= openEventsMax && events !== known && events !== past,
  });
  return [
    group("added", added, t("Will be added: {count}", { count: added.length })),
    group("changed", changed, t("Will be changed: {count}", { count: changed.length })),
    group("cancelled", cancelled, t("Will be cancelled: {count}", { count: cancelled.length })),
    group("missing", missing, t("Not in this file, and kept: {count}", { count: missing.length })),
    group(
      "private",
      preview.private,
      t("Private, and left out: {count}", { count: preview.private.length }),
    ),
    group("past", past, t("Past, and left out: {count}", { count: past.length })),
    group("known", known, t("Already here, and left unchanged: {count}", { count: known.length })),
    failedGroup(preview.failed),
  ].filter(({ events }) => events.length > 0);
}
