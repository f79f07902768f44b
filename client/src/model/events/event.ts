/** An event is a note whose properties include `when` (docs/protocol/events.md). */
import type { DocumentId } from "@skein/shared/id/id.ts";

/** `start` is a day, such as `2027-03-02`. */
export interface AllDayTime {
  readonly start: string;
  readonly days: number;
}

/** `start` is a wall-clock time, such as `2027-03-02T19:00`, with seconds unless they are zero. */
export interface ClockTime {
  readonly start: string;
  /** Elapsed time, which can be 0. */
  readonly minutes: number;
  /** An IANA name. Without it, the time is the same on every reader's clock. */
  readonly zone?: string | undefined;
}

export type EventTime = AllDayTime | ClockTime;

export interface Schedule {
  /** The first occurrence, whether or not `repeat` includes its day. */
  readonly when: EventTime;
  /** An RFC 5545 rule that gives at most one occurrence a day. Its `UNTIL` is a day. */
  readonly repeat?: string | undefined;
}

/** A chat message in which members answer for one occurrence. */
export interface Invitation {
  readonly channel: DocumentId;
  /** The message's name. */
  readonly message: string;
  /** The occurrence's key. Concurrent moves can leave several, of which one is current. */
  readonly keys: readonly string[];
  /** What the card or its last notice said (told.ts). Concurrent notices leave several values. */
  readonly told?: readonly string[] | undefined;
}

/**
 * Plain JSON. An occurrence's *key* is the day on which its schedule puts it. An additional
 * occurrence has a key that no schedule gives: another day, or a wall-clock time.
 */
export interface CalendarEvent extends Schedule {
  readonly place?: string | undefined;
  /** Its id in the calendar that it was imported from. */
  readonly uid?: string | undefined;
  /** The values of its `imported` property, which `recordsOf` reads. */
  readonly imported?: readonly string[] | undefined;
  readonly isCancelled?: boolean | undefined;
  /** By day: what replaces the schedule from that day on. */
  readonly following?: Readonly<Record<string, Schedule | "cancelled">> | undefined;
  /** The latest schedules that were replaced, by the day to which their first occurrence moved. */
  readonly formerSchedules?: Readonly<Record<string, Schedule>> | undefined;
  /** By day: the place from that day on. */
  readonly followingPlaces?: Readonly<Record<string, string>> | undefined;
  /** By key: single occurrences that are moved, added or cancelled. */
  readonly exceptions?: Readonly<Record<string, EventTime | "cancelled">> | undefined;
  /** What the cancellations in `following` and `exceptions` replaced, so that they can be undone. */
  readonly cancelledSchedules?: Readonly<Record<string, Schedule>> | undefined;
  readonly cancelledTimes?: Readonly<Record<string, EventTime>> | undefined;
  /** By key: the places of single occurrences. */
  readonly places?: Readonly<Record<string, string>> | undefined;
  /** By key: the titles of single occurrences. */
  readonly titles?: Readonly<Record<string, string>> | undefined;
  readonly invitations?: readonly Invitation[] | undefined;
  /** By property name: the values that members wrote concurrently. The first one applies. */
  readonly conflicts?: Readonly<Record<string, readonly string[]>> | undefined;
}

export interface Occurrence {
  readonly key: string;
  readonly time: EventTime;
  /** All-day times, and those without a zone, are placed in the reader's zone. */
  readonly startMs: number;
  /** Exclusive. */
  readonly endMs: number;
  readonly place: string | undefined;
  /** Set if it differs from the note's title. */
  readonly title: string | undefined;
  readonly isCancelled: boolean;
}

/** From `fromMs` up to, but not including, `toMs`. `zone` is the reader's. */
export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
  readonly zone: string;
}

/** The occurrences that a change applies to. */
export type Scope = "one" | "following" | "all";

export type EventChange =
  /** `when` is the new time of `key`, or for `all` of the first. `one` ignores `repeat`. */
  | (Schedule & {
      readonly kind: "move";
      readonly key: string;
      readonly scope: Scope;
      readonly place: string | undefined;
    })
  | { readonly kind: "cancel"; readonly key: string; readonly scope: Scope }
  /** Undoes the widest cancellation that covers an occurrence. */
  | { readonly kind: "restore"; readonly key: string }
  /** Resolves one of `conflicts`. */
  | { readonly kind: "choose"; readonly property: string; readonly value: string };

export const isAllDay = (time: EventTime): time is AllDayTime => "days" in time;
