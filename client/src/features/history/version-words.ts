/** Interface text for the time and authors of a note version. */
import { namesInWords } from "../../model/text/list-words.ts";
import { clockTime, momentWords, sameDay } from "../../ui/time-words.ts";
import type { Author, NoteVersion } from "../../runtime/api/history.ts";

export const peopleWords = (people: readonly Author[]): string =>
  namesInWords(people.map(({ name }) => name || "somebody"));

/**
 * Formats a version's time, such as "14:05 to 14:20". A named version includes its date, because it
 * is not listed under a day.
 */
export function spanWords(
  { fromMs, toMs, name, toldBy }: Pick<NoteVersion, "fromMs" | "toMs" | "name" | "toldBy">,
  nowMs: number,
): string {
  if (name !== undefined) return momentWords(toMs, nowMs);
  if (fromMs === undefined) return `As first synced to ${tellerWords(toldBy)}`;
  const [from, to] = [clockTime(fromMs), clockTime(toMs)];
  if (!sameDay(fromMs, toMs)) return `${momentWords(fromMs, nowMs)} to ${to}`;
  return from === to ? to : `${from} to ${to}`;
}

/** Names the device that recorded the version. */
export function tellerWords(toldBy: NoteVersion["toldBy"]): string {
  if (toldBy === undefined) return "this device";
  return toldBy === "own" ? "another device of yours" : `${toldBy.name || "somebody"}’s device`;
}
