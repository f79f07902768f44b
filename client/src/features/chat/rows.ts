/**
 * From a window of messages to the rows of the list: day separators, the line before what is unread,
 * and runs of one author that need their name only once. Messages come in causal order, which no wall
 * clock changes; separators merely tell what the authors' clocks said.
 */
import type { Message } from "../../runtime/api/chat.ts";
import { sameDay } from "../../ui/time-words.ts";

export type Row =
  | { readonly kind: "day"; readonly key: string; readonly atMs: number }
  | { readonly kind: "unread"; readonly key: string }
  /** Somebody has set how long messages stay. */
  | { readonly kind: "stays"; readonly key: string }
  | {
      readonly kind: "message";
      readonly key: string;
      readonly message: Message;
      /** Opens a run: carries avatar, name and time for those that follow. */
      readonly opensRun: boolean;
    };

/** A pause after which the same author is named again. */
export const runPauseMsMax = 5 * 60_000;

export interface SetStays {
  readonly atMs: number;
  /** They disappear no more. */
  readonly isForEver?: boolean;
  /** Whether there are more messages than these. */
  readonly hasOlder: boolean;
  readonly hasNewer: boolean;
}

/** @param set when somebody has set how long messages stay. */
export function rowsOf(
  messages: readonly Message[],
  firstUnread: string | undefined,
  set?: SetStays,
): Row[] {
  const rows: Row[] = [];
  let before: Message | undefined;
  const setBefore = set && placeOf(set, messages);
  const line = { kind: "stays", key: "stays" } as const;
  for (const [at, message] of messages.entries()) {
    const newDay = before === undefined || !sameDay(before.atMs, message.atMs);
    const unread = message.key === firstUnread;
    if (newDay) rows.push({ kind: "day", key: `day ${message.key}`, atMs: message.atMs });
    if (at === setBefore) rows.push(line);
    if (unread) rows.push({ kind: "unread", key: "unread" });
    const isBehindLine = newDay || unread || at === setBefore;
    const opensRun = isBehindLine || before === undefined || !continues(before, message);
    rows.push({ kind: "message", key: message.key, message, opensRun });
    before = message;
  }
  if (setBefore === messages.length) rows.push(line);
  return rows;
}

/** Before which of them it was set; undefined if that is not among these. */
function placeOf({ atMs, isForEver, hasOlder, hasNewer }: SetStays, messages: readonly Message[]) {
  // Where clocks disagree, no message that stays for ever is to stand among those that disappear.
  const first = isForEver === true ? messages.findIndex((message) => message.atMs > atMs) : -1;
  const next = first >= 0 ? first : messages.findLastIndex((message) => message.atMs <= atMs) + 1;
  if (next === messages.length) return hasNewer ? undefined : next;
  return next === 0 && hasOlder ? undefined : next;
}

function continues(before: Message, message: Message): boolean {
  if (before.author !== message.author || before.authorName !== message.authorName) return false;
  // The head of a run says whether it disappears. Of what is still being saved that is not known.
  const isAlike = (before.expiresMs === undefined) === (message.expiresMs === undefined);
  if (!isAlike && !before.pending && !message.pending) return false;
  return Math.abs(message.atMs - before.atMs) <= runPauseMsMax;
}
