/** When a version came to be, and by whom, as people say it. */
import { namesInWords } from "../../model/text/list-words.ts";
import { clockTime, momentWords, sameDay } from "../../ui/time-words.ts";
import type { Author, NoteVersion } from "../../runtime/api/history.ts";

export const peopleWords = (people: readonly Author[]): string =>
  namesInWords(people.map(({ name }) => name || "somebody"));

/** Under the day it belongs to: "14:05 to 14:20", "14:05". A named one stands under none. */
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

/** Whose device knows it. */
export function tellerWords(toldBy: NoteVersion["toldBy"]): string {
  if (toldBy === undefined) return "this device";
  return toldBy === "own" ? "another device of yours" : `${toldBy.name || "somebody"}’s device`;
}
