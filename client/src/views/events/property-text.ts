/** Describes one of an event's stored properties, for a conflict or a version. */
import { t } from "../../language/t.ts";
import type { Schedule } from "../../model/events/event.ts";
import { parseSchedule } from "../../model/events/event-properties.ts";
import { isDay } from "../../model/events/event-time.ts";
import { readableDay } from "../../model/text/date-text.ts";
import { repeatText, whenText } from "./event-text.ts";

/** The dates that it applies to. Empty for the whole series. */
export function propertyDay(name: string): string {
  const [day = ""] = /[\d-]{10}/u.exec(name) ?? [];
  if (!isDay(day)) return "";
  const date = readableDay(day);
  return name.includes("from ") ? t("{date} and later dates", { date }) : date;
}

export function propertyText({ when }: Schedule, name: string, value: string): string {
  if (name === "repeat") return repeatText({ when, repeat: value });
  if (/^(?:place|title)/u.test(name)) return value;
  const schedule = parseSchedule(value);
  if (schedule === undefined) return t("Event cancelled");
  return whenText(schedule.when) + (schedule.repeat ? ` · ${repeatText(schedule)}` : "");
}
