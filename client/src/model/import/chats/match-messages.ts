/** Finds the messages of an export that an earlier import has written. It compares content, since WhatsApp has no ids. */

export interface TimedText {
  readonly timeMs: number;
  /** With its header. Empty for a message that was erased. */
  readonly text: string;
}

interface Matches<Earlier> {
  /** By place in the export. */
  readonly pairs: ReadonlyMap<number, Earlier>;
  /** Most of what people wrote agrees, in the period that both cover. */
  readonly isSameChat: boolean;
}

/** The widest difference between two time zones. */
const zonesMs = 26 * 3_600_000;

/** Spaces and markup differ between phones, and between versions of Skein. */
const wordsOf = ({ text }: TimedText): string => text.replaceAll(/[\s*`\p{Cf}]+/gu, "");

/**
 * Each earlier message matches at most one, so a repeated "OK" is still new.
 * @param isLocalTime the export's times move with the phone's time zone.
 */
export function matchMessages<Earlier extends TimedText>(
  messages: readonly TimedText[],
  earlier: readonly Earlier[],
  isLocalTime: boolean,
): Matches<Earlier> {
  const pairs = new Map<number, Earlier>();
  if (earlier.length === 0) return { pairs, isSameChat: false };
  const free = new Set(earlier.toSorted((a, b) => a.timeMs - b.timeMs).toReversed());
  const ordered = [...messages.entries()].toSorted(([, a], [, b]) => a.timeMs - b.timeMs);
  const pair = (keyOf: (message: TimedText) => string, withinMs: number): void => {
    if (free.size === 0) return;
    const stacks = Map.groupBy(free, keyOf);
    for (const [place, message] of ordered) {
      const stack = (!pairs.has(place) && stacks.get(keyOf(message))) || [];
      while ((stack.at(-1)?.timeMs ?? Infinity) < message.timeMs - withinMs) stack.pop();
      const match = stack.at(-1);
      if (match === undefined || match.timeMs > message.timeMs + withinMs) continue;
      stack.pop();
      free.delete(match);
      pairs.set(place, match);
    }
  };
  // An iPhone rounds the seconds differently from one export to the next.
  pair(wordsOf, isLocalTime ? 1_000 : 0);
  // Zones differ by quarters of an hour.
  if (isLocalTime)
    pair((each) => `${Math.floor(each.timeMs / 60_000) % 15} ${wordsOf(each)}`, zonesMs);
  const shared = [...pairs.values()].filter(isByPerson).length;
  const comparable = Math.min(countDuring(messages, earlier), countDuring(earlier, messages));
  const isSameChat = shared * 2 > comparable || (free.size === 0 && pairs.size === messages.length);
  // What remains at the same time was edited or deleted, or has new reactions or a renamed author.
  pair(() => "", 0);
  return { pairs, isSameChat };
}

/** Different chats have the same notices. */
const isByPerson = ({ text }: TimedText): boolean =>
  text !== "" && !/^\*\*(\w+)\*\* \(imported from \1\)/u.test(text);

function countDuring(messages: readonly TimedText[], period: readonly TimedText[]): number {
  const fromMs = period.reduce((ms, { timeMs }) => Math.min(ms, timeMs), Infinity) - zonesMs;
  const toMs = period.reduce((ms, { timeMs }) => Math.max(ms, timeMs), 0) + zonesMs;
  return messages.filter((each) => each.timeMs >= fromMs && each.timeMs <= toMs && isByPerson(each))
    .length;
}
