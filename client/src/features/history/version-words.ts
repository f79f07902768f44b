/** Interface text for the time and authors of a note version. */
import { formatNames } from "../../model/text/list-words.ts";
import { clockTime, formatDateTime, sameDay } from "../../ui/time-words.ts";
import type { Author, NoteVersion } from "../../runtime/api/history.ts";

export const authorsText = (people: readonly Author[]): string =>
  formatNames(people.map(({ name }) => name || "somebody"));

/**
 * Formats a version's time, such as "14:05 to 14:20". A named version includes its date, because it
 * is not listed under a day.
 */
export function versionTimeText(
  { fromMs, toMs, name, toldBy }: Pick<NoteVersion, "fromMs" | "toMs" | "name" | "toldBy">,
  nowMs: number,
): string {
  if (name !== undefined) return formatDateTime(toMs, nowMs);
  if (fromMs === undefined) return `As first synced to ${recordingDeviceText(toldBy)}`;
  const [from, to] = [clockTime(fromMs), clockTime(toMs)];
  if (!sameDay(fromMs, toMs)) return `${formatDateTime(fromMs, nowMs)} to ${to}`;
  return from === to ? to : `${from} to ${to}`;
}

/** Names the device that recorded the version. */
export function recordingDeviceText(toldBy: NoteVersion["toldBy"]): string {
  if (toldBy === undefined) return "this device";
  return toldBy === "own" ? "another device of yours" : `${toldBy.name || "somebody"}’s device`;
}

/** @public Former names, for programs written against earlier releases. */
export {
  authorsText as peopleWords,
  versionTimeText as spanWords,
  recordingDeviceText as tellerWords,
};
