import { describe, expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Message } from "../../runtime/chat/api.ts";
import { rowsOf, groupPauseMsMax, type Row } from "./rows.ts";

const noon = new Date(2026, 10, 18, 12, 0).getTime();
const minute = 60_000;

function message(key: string, author: string, atMs: number): Message {
  return {
    key,
    author: author as MemberId,
    authorName: author,
    isMine: false,
    text: key,
    atMs,
    pending: false,
    isDeleted: false,
    earlier: [],
    reactions: [],
    answers: undefined,
    answered: 0,
    isPinned: false,
    files: [],
    expiresMs: undefined,
  };
}

/**
 * Rows as a string: `|` day divider, `*` unread divider, `~` retention notice. A capital letter
 * starts a message group.
 */
function drawn(rows: readonly Row[]): string {
  return rows
    .map((row) => {
      if (row.kind === "day") return "|";
      if (row.kind === "unread") return "*";
      if (row.kind === "stays") return "~";
      return row.opensRun ? row.key.toUpperCase() : row.key;
    })
    .join("");
}

describe("the rows of a channel", () => {
  it("group imported messages by their original author, apart from the importer's own", () => {
    const from = (key: string, author: string) => ({
      ...message(key, "ana", noon),
      text: `**${author}** (imported from Slack)\n${key}`,
    });
    const messages = [
      from("a", "Ben"),
      from("b", "Ben"),
      from("c", "ana"),
      message("d", "ana", noon),
    ];
    expect(drawn(rowsOf(messages, undefined))).toBe("|AbCD");
  });

  it("are empty when there are no messages", () => {
    expect(rowsOf([], undefined)).toEqual([]);
  });

  it("group disappearing messages apart from permanent ones, and a message still being saved does not split a group", () => {
    const going = (key: string) => ({ ...message(key, "ana", noon), expiresMs: noon + minute });
    const saving = { ...message("d", "ana", noon), pending: true };
    const messages = [message("a", "ana", noon), going("b"), going("c"), saving, going("e")];
    expect(drawn(rowsOf([...messages, message("f", "ana", noon)], undefined))).toBe("|ABcdeF");
  });

  it("group consecutive messages that one author wrote without a pause", () => {
    const messages = [
      message("a", "ana", noon),
      message("b", "ana", noon + minute),
      message("c", "ben", noon + 2 * minute),
      message("d", "ana", noon + 3 * minute),
      message("e", "ana", noon + 3 * minute + groupPauseMsMax),
      message("f", "ana", noon + 4 * minute + 2 * groupPauseMsMax),
    ];
    expect(drawn(rowsOf(messages, undefined))).toBe("|AbCDeF");
  });

  it("separate days and start a new message group on each", () => {
    const messages = [
      message("a", "ana", new Date(2026, 10, 17, 23, 59).getTime()),
      message("b", "ana", new Date(2026, 10, 18, 0, 0).getTime()),
      message("c", "ana", new Date(2026, 10, 18, 0, 1).getTime()),
    ];
    expect(drawn(rowsOf(messages, undefined))).toBe("|A|Bc");
  });

  it("put the unread divider before the first unread message, after the day divider", () => {
    const messages = [message("a", "ana", noon), message("b", "ana", noon)];
    expect(drawn(rowsOf(messages, "b"))).toBe("|A*B");
    expect(drawn(rowsOf(messages, "a"))).toBe("|*Ab");
    expect(drawn(rowsOf(messages, "elsewhere"))).toBe("|Ab");
  });

  it("show a notice of a changed disappearing-messages setting in time order, unless it belongs among unloaded messages", () => {
    const messages = ["a", "b", "c"].map((key, at) => message(key, "ana", noon + at * minute));
    const rows = (atMs: number, more = {}) =>
      drawn(rowsOf(messages, "c", { atMs, hasOlder: false, hasNewer: false, ...more }));
    expect(rows(noon + 1)).toBe("|A~B*C");
    expect(rows(noon - 1)).toBe("|~Ab*C");
    expect(rows(noon - 1, { hasOlder: true })).toBe("|Ab*C");
    expect(rows(noon + 5 * minute)).toBe("|Ab*C~");
    expect(rows(noon + 5 * minute, { hasNewer: true })).toBe("|Ab*C");
  });

  it("place “disappearing messages turned on” after earlier messages, even if one is dated years ahead", () => {
    const times = [noon, new Date(2036, 10, 18).getTime(), noon + minute, noon + 3 * minute];
    const messages = ["a", "b", "c", "d"].map((key, at) => message(key, "ana", times[at] ?? 0));
    const set = { atMs: noon + 2 * minute, hasOlder: false, hasNewer: false };
    expect(drawn(rowsOf(messages, undefined, set))).toBe("|A|B|C~D");
    // A notice that messages are now kept forever is safer too early than too late.
    expect(drawn(rowsOf(messages, undefined, { ...set, isForEver: true }))).toBe("|A|~B|Cd");
  });

  it("keep their order when one message is dated ten years ahead", () => {
    const messages = [
      message("a", "ana", noon),
      message("b", "ben", new Date(2036, 10, 18).getTime()),
      message("c", "ana", noon + minute),
    ];
    expect(drawn(rowsOf(messages, undefined))).toBe("|A|B|C");
  });

  it("do not group different authors with the same name, or unknown authors with known ones", () => {
    const other = { ...message("b", "ben", noon), authorName: "ana" };
    const unknown = { ...message("c", "ana", noon), author: undefined };
    expect(drawn(rowsOf([message("a", "ana", noon), other, unknown], undefined))).toBe("|ABC");
  });

  it("keep their React keys when older messages are loaded", () => {
    const messages = [message("a", "ana", noon), message("b", "ben", noon)];
    const older = message("o", "ana", noon - minute);
    const before = rowsOf(messages, undefined).map((row) => row.key);
    const after = rowsOf([older, ...messages], undefined).map((row) => row.key);
    expect(after.slice(-2)).toEqual(before.slice(-2));
    expect(new Set(after).size).toBe(after.length);
  });
});
