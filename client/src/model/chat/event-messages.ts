/**
 * Recognises an event's card, and the notices that releases up to 0.5.0 stored as English text. They
 * are displayed in the reader's language and zone.
 */
import { dateLocale } from "../../language/date-locale.ts";
import { t } from "../../language/t.ts";
import { readableDay } from "../text/date-text.ts";
import type { EventNews } from "./event-notice.ts";
import { noticePhrases } from "./notice-phrases.ts";

export interface EventMessage {
  /** Undefined for a card. */
  readonly news: EventNews | undefined;
  readonly title: string;
  readonly note: string;
  /** The start when the message was written. `clock` is empty for a whole day. */
  readonly day: string;
  readonly clock: string;
  /** The news also applies to the later dates of the series. */
  readonly isOngoing: boolean;
  /** The text after the part about the event. */
  readonly rest: string;
}

const pattern =
  /^(?:📊|\*Event (moved|changed|cancelled|restored):\*) \[([^\][\n]+)\]\(note:([\da-f]{16})\) · (\d{4}-\d\d-\d\d)(?: (\d\d:\d\d)(?: UTC([+-]\d\d:\d\d))?)?( and later dates)?(\n1️⃣ Going\n2️⃣ Maybe\n3️⃣ Not going$)?/u;

const isStart = (day: string, time: string, offset: string): boolean =>
  !Number.isNaN(Date.parse(`${day}T${time || "00:00"}${offset}`));

/** @param text without a poll's last line. */
export function eventMessageOf(text: string): EventMessage | undefined {
  const [whole, news, title = "", note = "", day = "", time = "", offset = "", later, options] =
    pattern.exec(text) ?? [];
  if (!whole || !(news ?? options) || !isStart(day, time, offset)) return undefined;
  const rest = text.slice(whole.length);
  return {
    news: news as EventNews | undefined,
    title,
    note,
    day,
    clock: time + offset,
    isOngoing: later !== undefined,
    rest,
  };
}

const formerPattern = /^ \(was (\d{4}-\d\d-\d\d)(?: (\d\d:\d\d)(?: UTC([+-]\d\d:\d\d))?)?\)/u;

/** Joins the new dates and the text after them, which can begin with the start before a move. */
function withFormerStart(dates: string, rest: string): string {
  const [whole, day = "", time = "", offset = ""] = formerPattern.exec(rest) ?? [];
  if (!whole || !isStart(day, time, offset)) return dates + rest;
  const former = startText({ day, clock: time + offset });
  return t("{date} (was {former})", { date: dates, former }) + rest.slice(whole.length);
}

export function translateEventMessage(stored: string): string {
  const message = eventMessageOf(stored);
  if (message === undefined) return stored;
  const { news, title, note, isOngoing, rest } = message;
  const date = startText(message);
  const dates = isOngoing ? t("{date} and later dates", { date }) : date;
  const event = `[${title}](note:${note})`;
  const heading = news ? noticePhrases()[news] : t("Event");
  // A card's own time would be out of date after a move.
  return `${heading} · ${event}${news ? ` · ${withFormerStart(dates, rest)}` : rest}`;
}

export function startText({ day, clock }: Pick<EventMessage, "day" | "clock">): string {
  if (clock === "") return readableDay(day);
  const at = new Date(`${day}T${clock}`);
  const localDay = new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toJSON().slice(0, 10);
  // As elsewhere in the app, the system chooses between 12 and 24 hours, but not the digits.
  const { hourCycle } = new Intl.DateTimeFormat([], { hour: "numeric" }).resolvedOptions();
  const time = at.toLocaleTimeString(dateLocale(), { timeStyle: "short", hourCycle });
  return t("{day}, {time}", { day: readableDay(localDay), time });
}
