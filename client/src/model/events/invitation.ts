/** Writes an event's card (model/chat/event-messages.ts reads it). */
import { pollText } from "@skein/shared/chat/poll.ts";
import { inertText } from "../chat/event-notice.ts";
import { isAllDay, type Occurrence } from "./event.ts";
import { wallTimeOf } from "./event-time.ts";

interface Subject {
  readonly id: string;
  readonly title: string;
}

function startOf({ time, startMs }: Occurrence): string {
  const readable = (wallTime: string): string => wallTime.slice(0, 16).replace("T", " ");
  if (isAllDay(time) || time.zone === undefined) return readable(time.start);
  const wallTime = wallTimeOf(startMs, time.zone);
  const offsetMs = Date.parse(`${wallTime}Z`) - startMs;
  const offset = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
  return `${readable(wallTime)} UTC${offsetMs < 0 ? "-" : "+"}${offset}`;
}

function lineOf({ id, title }: Subject, occurrence: Occurrence): string {
  // Untranslated: shown only where the note is missing.
  const label = inertText(title).slice(0, 200).toWellFormed() || "Untitled";
  return `[${label}](note:${id}) · ${startOf(occurrence)}`;
}

export const cardText = (note: Subject, occurrence: Occurrence): string =>
  // Untranslated: stored.
  pollText(lineOf(note, occurrence), ["Going", "Maybe", "Not going"]);
