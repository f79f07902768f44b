/** Words a call's line in the chat, from the reader's side. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Statement } from "@skein/shared/crdt/op/amendment.ts";
import { t } from "../../language/t.ts";
import {
  answerableMs,
  type CallOutcome,
  callOutcome,
  type CallSides,
  decodeCallFact,
} from "./call-facts.ts";

/** "2:05" or "1:02:05". */
export function formatCallLength(seconds: number): string {
  const twoDigits = (value: number): string => String(value).padStart(2, "0");
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
  return `${hours > 0 ? `${hours}:${twoDigits(minutes)}` : minutes}:${twoDigits(seconds % 60)}`;
}

function outcomeText(outcome: CallOutcome): string | undefined {
  if (typeof outcome === "number") return formatCallLength(outcome);
  switch (outcome) {
    case "started":
    case "merged":
      return undefined;
    case "answered":
      return t("Answered", { context: "call" });
    case "nobody joined":
      return t("Nobody joined", { context: "call" });
    case "cancelled":
      return t("Cancelled", { context: "call" });
    case "no answer":
      return t("No answer", { context: "call" });
    case "missed":
      return t("Missed", { context: "call" });
    case "declined":
      return t("Declined", { context: "call" });
    case "unable":
      return t("Could not connect", { context: "call" });
  }
}

const lineOf = (hasVideo: boolean, outcome: string | undefined): string =>
  `📞 ${hasVideo ? t("Video call") : t("Voice call")}${outcome ? ` · ${outcome}` : ""}`;

export function wordCall({ data, attestations }: Statement, sides: CallSides): string | undefined {
  const fact = decodeCallFact(data);
  if (isMalformed(fact)) return undefined;
  return lineOf(fact.hasVideo, outcomeText(callOutcome(fact, attestations, sides)));
}

/** Whether the line is hidden, and the age at which its wording changes by itself. */
export function callLineState(
  { data, attestations }: Statement,
  sides: CallSides,
): { readonly isMerged?: true; readonly rewordsAtAgeMs?: number } {
  const fact = decodeCallFact(data);
  if (isMalformed(fact)) return {};
  const outcome = callOutcome(fact, attestations, sides);
  if (outcome === "merged") return { isMerged: true };
  return outcome === "started" ? { rewordsAtAgeMs: answerableMs(fact) } : {};
}

/** Release 0.5.0 stored a call's line as English text. */
const pattern = /^📞 (Voice|Video) call(?: · (?:(missed|declined)|(\d+(?::\d\d){1,2})))?$/u;

export const isCallMessage = (text: string): boolean => pattern.test(text);

export function translateCallMessage(stored: string): string {
  const [whole, kind, outcome, length] = pattern.exec(stored) ?? [];
  if (whole === undefined) return stored;
  const isUnanswered = outcome === "missed" || outcome === "declined";
  return lineOf(kind === "Video", isUnanswered ? outcomeText(outcome) : length);
}
