/**
 * Turns the loaded messages into list rows: day separators, the unread line, and groups of
 * consecutive messages by one author, which show the name only once. Messages stay in causal order.
 * Authors' clocks affect only the separators.
 */
import { importedText } from "../../model/chat/imported.ts";
import type { Message } from "../../runtime/chat/api.ts";
import { sameDay } from "../../ui/time-text.ts";

export type Row =
  | { readonly kind: "day"; readonly key: string; readonly atMs: number }
  | { readonly kind: "unread"; readonly key: string }
  /** Marks where the retention setting was changed. */
  | { readonly kind: "stays"; readonly key: string }
  | {
      readonly kind: "message";
      readonly key: string;
      readonly message: Message;
      /** Whether the message starts a group, and so shows the avatar, name and time. */
      readonly opensRun: boolean;
    };

/** A longer pause between an author's messages starts a new group. */
export const groupPauseMsMax = 5 * 60_000;

/** The key of the day's separator above a message. */
// Untranslated: a key.
export const dayKey = (message: string): string => `day ${message}`;

export interface RetentionChange {
  readonly atMs: number;
  /** True if the change turned disappearing messages off. */
  readonly isForEver?: boolean;
  /** Whether there are messages outside the loaded range. */
  readonly hasOlder: boolean;
  readonly hasNewer: boolean;
}

/** @param set the latest change to the channel's retention setting, if any. */
export function rowsOf(
  messages: readonly Message[],
  firstUnread: string | undefined,
  set?: RetentionChange,
): Row[] {
  const rows: Row[] = [];
  let before: Message | undefined;
  const setBefore = set && placeOf(set, messages);
  const line = { kind: "stays", key: "stays" } as const;
  for (const [at, message] of messages.entries()) {
    const newDay = before === undefined || !sameDay(before.atMs, message.atMs);
    const unread = message.key === firstUnread;
    if (newDay) rows.push({ kind: "day", key: dayKey(message.key), atMs: message.atMs });
    if (at === setBefore) rows.push(line);
    if (unread) rows.push({ kind: "unread", key: "unread" });
    const isAfterSeparator = newDay || unread || at === setBefore;
    const opensRun = isAfterSeparator || before === undefined || !continues(before, message);
    rows.push({ kind: "message", key: message.key, message, opensRun });
    before = message;
  }
  if (setBefore === messages.length) rows.push(line);
  return rows;
}

/** The index of the message after the change. Undefined if that is outside the loaded range. */
function placeOf(
  { atMs, isForEver, hasOlder, hasNewer }: RetentionChange,
  messages: readonly Message[],
) {
  // If clocks disagree, avoid placing a permanent message among the disappearing ones.
  const first = isForEver === true ? messages.findIndex((message) => message.atMs > atMs) : -1;
  const next = first >= 0 ? first : messages.findLastIndex((message) => message.atMs <= atMs) + 1;
  if (next === messages.length) return hasNewer ? undefined : next;
  return next === 0 && hasOlder ? undefined : next;
}

function continues(before: Message, message: Message): boolean {
  if (before.author !== message.author || before.authorName !== message.authorName) return false;
  const [earlier, later] = [importedText(before.text), importedText(message.text)];
  if (earlier?.author !== later?.author || earlier?.source !== later?.source) return false;
  // A group's header says whether its messages expire, so they must all agree. A pending message's
  // expiry is not known yet.
  const isAlike = (before.expiresMs === undefined) === (message.expiresMs === undefined);
  if (!isAlike && !before.pending && !message.pending) return false;
  return Math.abs(message.atMs - before.atMs) <= groupPauseMsMax;
}
