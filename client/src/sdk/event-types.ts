/** The public types of events (docs/sdk.md#events). */
import type { MessageRef, Note, WaitOptions } from "./types.ts";

export interface SpaceCalendar {
  /** Creates the event's note. With `channel`, it also posts a card for the next occurrence. */
  createEvent(event: NewEvent): Promise<CreatedEvent>;
  /**
   * Adds the events of an iCalendar (ICS) file, and applies newer revisions of those that an earlier
   * import added. Members' own changes stay. Only an event with a card announces its change.
   * Rejects with `invalid-input` if the text is no calendar or is too large.
   */
  importCalendar(text: string, options?: ImportCalendarOptions): Promise<ImportedCalendar>;
  /** Lists the events that `importCalendar` would count, and changes nothing. */
  previewCalendar(text: string, options?: ImportCalendarOptions): Promise<CalendarPreview>;
  /**
   * The uncancelled occurrences that overlap the range, by start and then by title.
   * Rejects with `invalid-input` above 1,000 years or 100,000 occurrences.
   */
  events(range: EventRange): Promise<EventOccurrence[]>;
}

export interface CalendarOptions {
  /** A private channel or direct conversation has its own events. Public channels share the space's. */
  readonly channel?: string | undefined;
  /** An IANA time zone, such as `Europe/Berlin`. By default, that of the process. */
  readonly zone?: string | undefined;
}

export type NewEvent = EventDetails & (TimedSpan | AllDaySpan);

export interface EventDetails extends CalendarOptions {
  readonly title: string;
  readonly place?: string | undefined;
  /**
   * `daily`, `weekly`, `monthly`, `yearly`, or an RFC 5545 rule such as `FREQ=WEEKLY;COUNT=10`.
   * Occurrences keep their time of day in `zone`.
   */
  readonly repeat?: string | undefined;
  /** Plain text, which becomes the note's body. */
  readonly description?: string | undefined;
}

export interface TimedSpan {
  /** Stored to the second. */
  readonly start: Date;
  /** By default, an hour after `start`. The length is rounded to minutes. */
  readonly end?: Date | undefined;
  readonly day?: undefined;
  readonly days?: undefined;
}

export interface AllDaySpan {
  /** The first day, such as `2027-03-02`. */
  readonly day: string;
  /** By default, 1. */
  readonly days?: number | undefined;
  readonly start?: undefined;
  readonly end?: undefined;
}

export interface CreatedEvent extends Note {
  /** The message whose poll takes the answers. */
  readonly card?: MessageRef;
}

export interface ImportCalendarOptions extends CalendarOptions {
  /** Events that ended before it are skipped. By default, now. */
  readonly from?: Date | undefined;
  /** Also shares the events that the file marks as private or confidential. */
  readonly includePrivate?: boolean | undefined;
  /**
   * Cancels the upcoming events that the file omits and that came from a calendar of the same name.
   * By default, only if the file is later, and repeats at least as many events as it omits.
   */
  readonly cancelMissing?: boolean | undefined;
}

export interface ImportedCalendar {
  readonly added: number;
  /** Events that the file changed or cancelled. */
  readonly updated: number;
  /** Events that were there already, in this revision or a newer one. */
  readonly known: number;
  /** Events that ended before `from`. */
  readonly past: number;
  /** Events that were left out because the file marks them as private. */
  readonly private: number;
  /** Upcoming events of the same calendar that the file omits, and that were kept. */
  readonly missing: number;
  readonly failed: readonly { readonly title: string; readonly reason: string }[];
}

export interface CalendarPreview
  extends
    Readonly<Record<Exclude<keyof ImportedCalendar, "failed">, readonly PreviewedEvent[]>>,
    Pick<ImportedCalendar, "failed"> {}

/** An event with the time of its first occurrence. An updated one has its new values. */
export type PreviewedEvent = EventFacts & { readonly cancelled: boolean };

/** `zone` places all-day events, and times that have no zone. */
export interface EventRange extends CalendarOptions, WaitOptions {
  readonly from: Date;
  /** Exclusive. */
  readonly to: Date;
}

export type EventOccurrence = EventFacts & {
  /** The id of the event's note, which all occurrences of a series share. */
  readonly note: string;
};

export type EventFacts = {
  readonly title: string;
  readonly place?: string;
  /** Absent for an all-day event, and for a time that is the same on every clock. */
  readonly zone?: string;
} & ((TimedSpan & { readonly end: Date }) | (AllDaySpan & { readonly days: number }));
