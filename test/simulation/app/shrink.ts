/** Makes a failing run smaller by dropping steps, as long as the same check fails. */
import type { AppOptions } from "./options.ts";
import type { AppOutcome } from "./run.ts";
import type { AppThread } from "./thread.ts";

const runsMax = 60;

export const failureOf = ({ violations }: AppOutcome): string | undefined =>
  violations[0]?.split("\n", 1)[0];

export async function shrinkApp(
  thread: AppThread,
  failed: AppOutcome,
): Promise<{ readonly outcome: AppOutcome; readonly runs: number }> {
  let [smallest, runs] = [failed, 0];
  const tryChange = async (change: Partial<AppOptions>): Promise<void> => {
    if (runs >= runsMax) return;
    runs++;
    const outcome = await thread.run({ ...smallest.options, ...change });
    if (failureOf(outcome) === failureOf(failed)) smallest = outcome;
  };
  // From the end, because later steps depend on earlier ones.
  for (const size of failed.options.steps.length > 8 ? [4, 1] : [1]) {
    for (let end = smallest.options.steps.length; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      await tryChange({ steps: smallest.options.steps.toSpliced(start, end - start) });
    }
  }
  if (smallest.options.people > 2) await tryChange({ people: 2 });
  return { outcome: smallest, runs };
}
