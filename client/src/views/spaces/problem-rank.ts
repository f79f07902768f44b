/** Orders problems by importance, because the bar has room for only a few. */
import type { Trouble } from "../../engine/api/trouble.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";

/** Most important first. */
const ranks = ["unsaved", "lost", "serious", "calm"] as const;

export type ProblemRank = (typeof ranks)[number];

export const stopsSaving = ({ kind }: Trouble): boolean =>
  kind.startsWith("storage") || kind === "update needed";

export function rankOf(trouble: Trouble): ProblemRank {
  if (stopsSaving(trouble)) return "unsaved";
  if (troubleWords(trouble, undefined).weight === "calm") return "calm";
  const { kind } = trouble;
  return kind === "left out" || kind === "fork" || kind === "damaged" ? "lost" : "serious";
}

export const byRank = (a: Trouble, b: Trouble): number =>
  ranks.indexOf(rankOf(a)) - ranks.indexOf(rankOf(b));
