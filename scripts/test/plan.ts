/** Decides which suites, and which files of them, a test command runs. */
import type { Suite } from "./suites.ts";

export interface Step extends Suite {
  readonly filters: readonly string[];
  readonly excluded: readonly string[];
}

interface Choice {
  readonly only?: string;
  readonly full?: boolean;
  /** Selects what the gate adds to the quick run. */
  readonly gate?: boolean;
  readonly filters: readonly string[];
}

/** Returns the steps, or an error message. */
export function plan(
  suites: readonly Suite[],
  { only, full, gate, filters }: Choice,
): Step[] | string {
  const known = suites.map(({ name }) => name);
  const wanted = only?.split(",");
  const unknown = wanted?.filter((name) => !known.includes(name)) ?? [];
  if (unknown.length > 0)
    return `There is no suite ${unknown.join(", ")}; there are ${known.join(", ")}.`;
  return suites
    .filter(({ name, isExtra }) => wanted?.includes(name) ?? !isExtra)
    .flatMap((suite): Step | [] => {
      const { quick } = suite;
      const step = { ...suite, filters, excluded: [] };
      if (gate) return gateStep(suite);
      if (full || wanted) return step;
      if (quick === undefined) return [];
      const needs = (suite.needs ?? []).filter((tool) => tool === "chromium");
      return {
        ...step,
        needs,
        prefers: [],
        filters: quick === "all" || filters.length > 0 ? filters : quick,
      };
    });
}

function gateStep(suite: Suite): Step | [] {
  const { quick, gate } = suite;
  if (gate === undefined || quick === "all") return [];
  return {
    ...suite,
    ...(gate.needs && { needs: gate.needs, prefers: [] }),
    filters: gate.files === "all" ? [] : gate.files,
    excluded: quick ?? [],
  };
}
