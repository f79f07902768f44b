/** Finds the messages of a chat export that were imported before, by content: ids may not exist. */

export interface TimedText {
  readonly timeMs: number;
  /** Includes the first line, which names the original author. Empty for an erased message. */
  readonly text: string;
  readonly fileNames: readonly string[];
}

interface Matches<Earlier> {
  /** The earlier message for each index in the export. */
  readonly pairs: ReadonlyMap<number, Earlier>;
  /** True if most messages match in the period that both the export and earlier imports cover. */
  readonly isSameChat: boolean;
}

interface Row<Message = TimedText> {
  readonly message: Message;
  readonly place: number;
  readonly timeMs: number;
  readonly header: string;
  readonly body: string;
  /** The header (the line that names the author) and the body together. */
  readonly words: string;
}

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
/** Bounds the search among messages with the same time. */
const candidatesMax = 64;

/**
 * Each earlier message matches at most one, so a repeated "OK" is still new.
 * @param isLocalTime the export's times move with the phone's time zone.
 * @param isContinued the channel is known to hold an earlier import of this chat.
 */
export function matchMessages<Earlier extends TimedText>(
  messages: readonly TimedText[],
  earlier: readonly Earlier[],
  isLocalTime: boolean,
  isContinued: boolean,
): Matches<Earlier> {
  if (earlier.length === 0) return { pairs: new Map(), isSameChat: false };
  const [rows, oldRows] = [rowsOf(messages), rowsOf(earlier)];
  const shifts = isLocalTime ? zoneShifts(rows, oldRows) : [0];
  // An iPhone rounds the seconds differently from one export to the next, and Android omits them.
  const tolerances = isLocalTime ? [1_000, minuteMs - 1] : [0];
  const pairs = new Map<Row, Row<Earlier>>();
  const [unpaired, free] = [new Set(rows), new Set(oldRows.toReversed())];
  const pair = (
    keyOf: (row: Row) => string,
    fits = (_row: Row, _old: Row): boolean => true,
  ): void => {
    for (const [shiftMs, withinMs] of shifts.flatMap((ms) =>
      tolerances.map((within) => [ms, within] as const),
    )) {
      if (free.size === 0 || unpaired.size === 0) return;
      const stacks = Map.groupBy(free, keyOf);
      for (const row of unpaired) {
        const [stack, timeMs] = [stacks.get(keyOf(row)) ?? [], row.timeMs - shiftMs];
        while ((stack.at(-1)?.timeMs ?? Infinity) < timeMs - withinMs) stack.pop();
        const match = stack
          .slice(-candidatesMax)
          .findLast((old) => old.timeMs <= timeMs + withinMs && fits(row, old));
        if (match === undefined) continue;
        stack.splice(stack.lastIndexOf(match), 1);
        free.delete(match);
        unpaired.delete(row);
        pairs.set(row, match);
      }
    }
  };
  pair(({ words }) => words);
  // Otherwise the channel holds other messages, which share a time with these only by chance.
  if (pairs.size === 0 && !isContinued) return { pairs: new Map(), isSameChat: false };
  // The author was renamed.
  pair(
    ({ body }) => body,
    (_, old) => old.header !== "",
  );
  // What remains was edited or erased. Slack's and Telegram's times are exact enough to identify a message.
  pair(
    () => "",
    (row, old) => !isLocalTime || old.header === "" || old.header === row.header,
  );
  return {
    pairs: new Map(Array.from(pairs, ([{ place }, { message }]) => [place, message])),
    isSameChat: mostlyAgree(rows, oldRows, pairs, shifts[0] ?? 0),
  };
}

/** Oldest first. Spaces and markup differ between phones, and between versions of Skein. */
const rowsOf = <Message extends TimedText>(messages: readonly Message[]): Row<Message>[] =>
  messages
    .map((message, place) => {
      const [header = "", ...lines] = message.text
        .split("\n")
        .map((line) => line.replaceAll(/[\s*`\p{Cf}]+/gu, ""));
      const body = lines.join("");
      return { message, place, timeMs: message.timeMs, header, body, words: header + body };
    })
    .toSorted((a, b) => a.timeMs - b.timeMs);

const shiftsMax = 4;
/** Shorter texts are often sent more than once. */
const distinctiveChars = 20;

/** Likely time offsets, most frequent first. Summer time and each earlier import can add one. */
function zoneShifts(rows: readonly Row[], oldRows: readonly Row[]): number[] {
  const stepMs = 15 * minuteMs;
  const firsts = (all: readonly Row[]) => new Map(all.toReversed().map((row) => [row.words, row]));
  const old = firsts(oldRows);
  const votes = new Map<number, number>();
  for (const [words, { timeMs, body }] of firsts(rows)) {
    const laterMs = timeMs - (old.get(words)?.timeMs ?? Number.NaN);
    const shiftMs = Math.round(laterMs / stepMs) * stepMs;
    // An offset of a whole day comes from a daily greeting, not from a time zone.
    if (Math.abs(shiftMs) < 24 * hourMs && Math.abs(laterMs - shiftMs) < minuteMs)
      votes.set(shiftMs, (votes.get(shiftMs) ?? 0) + (body.length < distinctiveChars ? 1 : 2));
  }
  const likely = [...votes].filter(([, count]) => count >= 2).toSorted(([, a], [, b]) => b - a);
  return [...new Set([...likely.slice(0, shiftsMax).map(([shiftMs]) => shiftMs), 0])];
}

/** Differences on either side count: one greeting can be sent to two people with the same name. */
function mostlyAgree(
  rows: readonly Row[],
  oldRows: readonly Row[],
  pairs: ReadonlyMap<Row, Row>,
  shiftMs: number,
): boolean {
  const equal = [...pairs].filter(([row, old]) => row.words === old.words);
  if (equal.length === rows.length && equal.length === oldRows.length) return true;
  // Renamed authors, erased messages and omitted media count neither way.
  const explained = new Set(
    [...pairs]
      .filter(
        ([row, old]) =>
          row.body === old.body || old.header === "" || hasFiles(row) || hasFiles(old),
      )
      .flat(),
  );
  // A file that came in a later import has left its placeholder behind.
  const fileTimes = new Set(
    oldRows.filter((old) => hasFiles(old) && explained.has(old)).map(({ timeMs }) => timeMs),
  );
  for (const old of oldRows) if (fileTimes.has(old.timeMs)) explained.add(old);
  const differing = (side: readonly Row[], period: readonly Row[], laterMs: number): number => {
    const [fromMs, toMs] = [
      (period[0]?.timeMs ?? 0) + laterMs,
      (period.at(-1)?.timeMs ?? 0) + laterMs,
    ];
    // The rest of the last minute may be new.
    return side.filter(
      (row) => row.timeMs >= fromMs && row.timeMs < toMs && !explained.has(row) && isByPerson(row),
    ).length;
  };
  const edited = [...pairs.keys()].filter((row) => !explained.has(row) && isByPerson(row)).length;
  return (
    equal.filter(([row]) => isByPerson(row)).length >
    Math.max(edited, differing(rows, oldRows, shiftMs), differing(oldRows, rows, -shiftMs))
  );
}

const hasFiles = ({ message }: Row): boolean => message.fileNames.length > 0;

/** Excludes system notices, which are the same in different chats. */
const isByPerson = ({ message: { text } }: Row): boolean =>
  text !== "" && !/^\*\*(\w+)\*\* \(imported from \1\)/u.test(text);
