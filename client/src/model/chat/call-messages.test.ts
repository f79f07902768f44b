import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import { type CallReport, encodeCallFact, encodeCallReport } from "./call-facts.ts";
import { isCallMessage, translateCallMessage, wordCall } from "./call-messages.ts";

/** What A, who called, and B and C read. A report is a member, a kind and optional seconds. */
function linesFor(invited: number, reports: string, ageMs: number): string {
  const attestations = reports.split(", ").flatMap((each) => {
    const [, member, kind, seconds = 0] = /^(\w) (\D+?)(?: (\d+))?$/u.exec(each) ?? [];
    const report = { kind, seconds: Number(seconds) } as CallReport;
    return member ? { member: member as MemberId, data: encodeCallReport(report) } : [];
  });
  const statement = { topic: 2, data: encodeCallFact({ hasVideo: false, invited }), attestations };
  return (["A", "B", "C"] as MemberId[])
    .map((reader) => wordCall(statement, { author: "A" as MemberId, reader, ageMs }))
    .map((line) => line?.replace(/^📞 Voice call(?: · )?/u, "") || "-")
    .join(", ");
}

it.each([
  [2, "", 0, "-, -, -"],
  [2, "", 50_000, "No answer, Missed, Missed"],
  [2, "A cancelled", 0, "Cancelled, Missed, Missed"],
  [2, "B declined", 0, "-, Declined, -"],
  [2, "B declined, A no answer", 0, "No answer, Declined, Missed"],
  [2, "B declined, C declined", 0, "Declined, Declined, Declined"],
  [2, "B declined, C unable", 0, "Could not connect, Declined, Could not connect"],
  [2, "A joined, B joined", 0, "Answered, Answered, -"],
  [2, "A joined, B missed, B ended 3725", 0, "1:02:05, 1:02:05, Missed"],
  [2, "B joined, C joined, A left 18", 60_000, "0:18, Answered, Answered"],
  [2, "A left 18, B left 59, C left 60", 60_000, "1:00, 1:00, 1:00"],
  [0, "", 50_000, "-, -, -"],
  [0, "", 310_000, "Nobody joined, Nobody joined, Nobody joined"],
  [0, "B joined, A ended 5, A joined", 0, "Answered, Answered, Answered"],
  [0, "A joined, B ended 5", 0, "0:05, 0:05, 0:05"],
])(
  "words a call for %i with the reports %j after %i ms as %j",
  (invited, reports, ageMs, lines) => {
    expect(linesFor(invited, reports, ageMs)).toBe(lines);
  },
);

it.each([
  ["📞 Voice call", "📞 Voice call"],
  ["📞 Video call", "📞 Video call"],
  ["📞 Voice call · missed", "📞 Voice call · Missed"],
  ["📞 Video call · declined", "📞 Video call · Declined"],
  ["📞 Voice call · 0:00", "📞 Voice call · 0:00"],
  ["📞 Voice call · 59:59", "📞 Voice call · 59:59"],
  ["📞 Video call · 1:02:05", "📞 Video call · 1:02:05"],
])("shows %s, which release 0.5.0 stored, as %s", (stored, shown) => {
  expect(isCallMessage(stored)).toBe(true);
  expect(translateCallMessage(stored)).toBe(shown);
});

it.each([
  "Voice call",
  "📞 Voice call at noon?",
  "Sorry: 📞 Voice call · missed",
  "📞 Voice call · missed\nSorry",
  "📞 Voice call · 2:5",
])("treats %j as an ordinary message", (text) => {
  expect(isCallMessage(text)).toBe(false);
  expect(translateCallMessage(text)).toBe(text);
});
