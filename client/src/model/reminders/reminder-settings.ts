/** Reminders in the personal settings (docs/protocol/settings.md). They hold ids and times, and no content. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { lineageOf } from "../note/derived-ids.ts";
import type { MessagePlace } from "../settings/bookmarks.ts";

export const reminderPrefix = "remind/";
/** How far ahead reminders are scheduled. */
export const aheadDays = 60;

/** Minutes before the start of an event. */
const leadTimes = ["none", "0", "10", "60", "1440"] as const;
export type LeadTime = (typeof leadTimes)[number];

interface NoteHome {
  readonly tag: SpaceTag;
  readonly within: SpaceTag | undefined;
}

/** The key stays the same when the note moves to another audience. */
export const eventReminderKey = ({ tag, within }: NoteHome, note: DocumentId): string =>
  `${reminderPrefix}event/${within ?? tag}/${lineageOf(note)}`;

/** Holds `silenced` or a lead time. @param name a card's name, or an occurrence's key. */
export const answerKey = (space: NoteHome, note: DocumentId, name: string): string =>
  `${eventReminderKey(space, note)}/${name}`;

export const silenced = "1";

/** One event's settings, by the name in `answerKey`. The series' own has an empty name. */
export type EventChoices = ReadonlyMap<string, string>;

/** By `eventReminderKey`. */
export function eventChoicesIn(settings: ReadonlyMap<string, string>): Map<string, EventChoices> {
  const events = new Map<string, Map<string, string>>();
  for (const [key, value] of settings) {
    const [, event, name = ""] = /^(remind\/event\/\w+\/\w+)(?:\/(.+))?$/u.exec(key) ?? [];
    if (event && value)
      events.set(event, (events.get(event) ?? new Map<string, string>()).set(name, value));
  }
  return events;
}

export const leadTimeValue = (leadTime: LeadTime): string => `1 ${leadTime}`;

export const leadTimeOf = (value: string | undefined): LeadTime =>
  leadTimes.find((leadTime) => value === leadTimeValue(leadTime)) ?? "none";

export const taskRemindersKey = `${reminderPrefix}tasks`;
export const taskRemindersOff = "1 off";

export const messageReminderKey = ({ space, channel, message }: MessagePlace): string =>
  `${reminderPrefix}message/${space}/${channel}/${message}`;

export const dueValue = (dueMs: number): string => `1 ${Math.round(dueMs)}`;

/** 0 if no reminder is set. */
export const dueMsOf = (value: string | undefined): number =>
  Number(/^1 (\d{1,15})$/u.exec(value ?? "")?.[1] ?? 0);

export interface MessageReminder extends MessagePlace {
  readonly dueMs: number;
}

/** Past reminders are skipped, not unset: that would add a write, which could overwrite a new time. */
export function messageRemindersIn(
  settings: ReadonlyMap<string, string>,
  afterMs: number,
): MessageReminder[] {
  return [...settings].flatMap(([key, value]) => {
    const [, space, channel, message] =
      /^remind\/message\/([\da-f]{32})\/([\da-f]{16})\/([\da-f@:]+)$/u.exec(key) ?? [];
    if (message === undefined || dueMsOf(value) <= afterMs) return [];
    return { space, channel, message, dueMs: dueMsOf(value) } as MessageReminder;
  });
}
