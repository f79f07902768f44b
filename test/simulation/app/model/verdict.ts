/** Three-valued logic. "maybe" stands for an outcome that depends on a race, so that either is right. */
export type Verdict = "yes" | "maybe" | "no";

export function all(...verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes("no")) return "no";
  return verdicts.includes("maybe") ? "maybe" : "yes";
}

const opposites = { yes: "no", maybe: "maybe", no: "yes" } as const;

export const not = (verdict: Verdict): Verdict => opposites[verdict];

export const any = (...verdicts: readonly Verdict[]): Verdict => not(all(...verdicts.map(not)));

export const surelyIf = (isSure: boolean): Verdict => (isSure ? "yes" : "maybe");

/** Whether a condition holds, given all the values that are possible. */
export function holds<T>(possible: readonly T[], condition: (value: T) => boolean): Verdict {
  if (!possible.some(condition)) return "no";
  return surelyIf(possible.every(condition));
}

export const contradicts = (verdict: Verdict, observed: boolean): boolean =>
  verdict === (observed ? "no" : "yes");
