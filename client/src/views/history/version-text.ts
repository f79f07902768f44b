/** Interface text for the time and authors of a note version. */
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import { clockTime, formatDateTime, sameDay } from "../../ui/time-text.ts";
import type { Author, NoteVersion } from "../../runtime/history/api.ts";

export const authorsText = (people: readonly Author[]): string =>
  formatNames(people.map(({ name }) => name || t("somebody")));

/**
 * Formats a version's time, such as "14:05 to 14:20". A named version includes its date, because it
 * is not listed under a day.
 */
export function versionTimeText(
  { fromMs, toMs, name, toldBy }: Pick<NoteVersion, "fromMs" | "toMs" | "name" | "toldBy">,
  nowMs: number,
): string {
  if (name !== undefined) return formatDateTime(toMs, nowMs);
  if (fromMs === undefined) {
    if (toldBy === undefined) return t("As first synced to this device");
    if (toldBy === "own") return t("As first synced to another device of yours");
    return t("As first synced to {name}’s device", { name: authorsText([toldBy]) });
  }
  const [from, to] = [clockTime(fromMs), clockTime(toMs)];
  if (!sameDay(fromMs, toMs))
    return t("{startTime} to {endTime}", { startTime: formatDateTime(fromMs, nowMs), endTime: to });
  return from === to ? to : t("{startTime} to {endTime}", { startTime: from, endTime: to });
}

/** Names the source only if it is another member's device, whose record has to be taken on trust. */
export function bylineText({ name, people, toldBy }: NoteVersion, time: string): string {
  const names = authorsText(people);
  if (typeof toldBy !== "object")
    return name === undefined
      ? t("By {names}", { names })
      : t("{time}, named by {names}", { time, names });
  const member = authorsText([toldBy]);
  return name === undefined
    ? t("By {names}, as recorded by {member}’s device", { names, member })
    : t("{time}, named by {names}, as recorded by {member}’s device", { time, names, member });
}

export const acceptanceTexts = ({ accepted = [] }: NoteVersion): string[] =>
  accepted.map(({ suggestedBy, acceptedBy }) =>
    t("Suggested by {name}, accepted by {member}", {
      name: authorsText([suggestedBy]),
      member: authorsText([acceptedBy]),
    }),
  );
