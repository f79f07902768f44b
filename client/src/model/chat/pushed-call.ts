/** A push names a call in English, and the recipient's service worker translates it (push-texts.ts). */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Statement } from "@skein/shared/crdt/op/amendment.ts";
import { callOutcome, type CallSides, decodeCallFact } from "./call-facts.ts";

// Untranslated: the keys of the service worker's translations.
const calls = ["📞 Voice call", "📞 Video call"] as const;

export const pushedCalls: readonly string[] = calls.flatMap((call) => [
  call,
  `${call} · missed`,
  `${call} · declined`,
]);

export function pushedCall({ data, attestations }: Statement, sides: CallSides): string {
  const fact = decodeCallFact(data);
  if (isMalformed(fact)) return "";
  const outcome = callOutcome(fact, attestations, sides);
  const call = calls[fact.hasVideo ? 1 : 0];
  return outcome === "missed" || outcome === "declined" ? `${call} · ${outcome}` : call;
}
