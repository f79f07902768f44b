/**
 * Reads and words the fact in a notice about an event (docs/protocol/events.md). The service worker
 * has no catalog, so the caller passes the phrases.
 */
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode, type Reader } from "@skein/shared/bytes/reader.ts";
import { documentId, type DocumentId, idBytes } from "@skein/shared/id/id.ts";
import type { NoticePhrases } from "../../platform/push-port.ts";

/** `on` and `off` are automatic corrections. The others are what the author did. */
export const eventNews = [
  "moved",
  "changed",
  "cancelled",
  "restored",
  "confirmed",
  "on",
  "off",
] as const;
export type EventNews = (typeof eventNews)[number];

/** Each time is a day, a clock time without a zone, or an instant that ends in `Z`. */
export interface NoticeDate {
  readonly start: string;
  /** Set if the length changed. For whole days it is the last one. */
  readonly end: string | undefined;
  /** The start before a move. */
  readonly former: string | undefined;
  /** The news also applies to the later dates of the series. */
  readonly isOngoing: boolean;
}

export interface EventNotice {
  readonly news: EventNews;
  readonly note: DocumentId;
  /** Shown where the note's current title is not available. */
  readonly title: string;
  /** The first date that changes, then the card's if that is a later one. */
  readonly dates: readonly NoticeDate[];
  /** Set if it changed. Empty if it was removed. */
  readonly place: string | undefined;
  /** The card for the last of `dates`. */
  readonly card: { readonly channel: DocumentId; readonly message: string } | undefined;
}

/** With these, a notice fits in a push. */
export const noticeBytesMax = { title: 140, place: 160, message: 64 } as const;

function readTime(reader: Reader): string | undefined {
  const time = reader.text(17);
  if (time === "") return undefined;
  if (!/^\d{4}-\d\d-\d\d(?:T\d\d:\d\dZ?)?$/u.test(time) || Number.isNaN(Date.parse(time)))
    throw new Malformed("invalid time");
  return time;
}

function readDate(reader: Reader): NoticeDate {
  const [start, end, former] = [readTime(reader), readTime(reader), readTime(reader)];
  if (start === undefined) throw new Malformed("missing start");
  return { start, end, former, isOngoing: reader.flag() };
}

/** Undefined if it is malformed. */
export function decodeNotice(data: Uint8Array): EventNotice | undefined {
  const notice = decode(data, (reader): EventNotice => {
    const id = (): DocumentId => documentId(reader.raw(idBytes.document));
    const news = eventNews[reader.u8()];
    const [note, title, dates] = [
      id(),
      reader.text(noticeBytesMax.title),
      reader.list(2, readDate),
    ];
    if (news === undefined || dates.length === 0) throw new Malformed("invalid notice");
    const [place] = reader.list(1, () => reader.text(noticeBytesMax.place));
    const [card] = reader.list(1, () => ({
      channel: id(),
      message: reader.text(noticeBytesMax.message),
    }));
    return { news, note, title, dates, place, card };
  });
  return isMalformed(notice) ? undefined : notice;
}

const fill = (phrase: string, values: Readonly<Record<string, string>>): string =>
  phrase.replaceAll(/\{(\w+)\}/gu, (_, name: string) => values[name] ?? "");

/** In this device's time zone. */
function timeText(start: string, end: string | undefined, locale: string): string {
  // As elsewhere in the app, the system chooses between 12 and 24 hours.
  const { hourCycle } = new Intl.DateTimeFormat([], { hour: "numeric" }).resolvedOptions();
  const format = new Intl.DateTimeFormat(locale, {
    weekday: "short",
    day: "numeric",
    month: "short",
    year: "numeric",
    calendar: "gregory",
    ...(start.includes("T")
      ? { hour: "numeric", minute: "2-digit", hourCycle }
      : { timeZone: "UTC" }),
  });
  return format.formatRange(new Date(start), new Date(end ?? start));
}

/** Text that neither ends a link nor mentions anyone. */
export const inertText = (text: string): string =>
  text.replaceAll(/(?:[[\]\\`\s]|(?<!\w)@(?=\S))+/gu, " ").trim();

/** One line of Markdown, or of plain text without `isLinked`. */
export function wordNotice(notice: EventNotice, phrases: NoticePhrases, isLinked: boolean): string {
  const { news, note, place } = notice;
  const title = inertText(notice.title) || phrases.untitled;
  const dates = notice.dates.map(({ start, end, former, isOngoing }) => {
    const first = timeText(start, end, phrases.locale);
    const date = isOngoing ? fill(phrases.ongoing, { date: first }) : first;
    if (former === undefined) return date;
    return fill(phrases.former, { date, former: timeText(former, undefined, phrases.locale) });
  });
  const where = place && fill(phrases.place, { place: inertText(place) });
  return [
    phrases[news],
    isLinked ? `[${title}](note:${note})` : title,
    ...dates,
    ...(where === undefined ? [] : [where || phrases.noPlace]),
  ].join(" · ");
}
