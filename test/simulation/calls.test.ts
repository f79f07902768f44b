import { expect, it } from "vitest";
import { timeLimit } from "../../scripts/test/idle-time.ts";
import { CallSimulation } from "./calls.ts";

it("keeps 5,000 calls consistent under faults", { timeout: timeLimit(300_000) }, () => {
  const failures: string[] = [];
  const counts = new Map<string, number>();
  for (let seed = 1; seed <= 5_000; seed++) {
    try {
      for (const what of new CallSimulation(seed).run().seen)
        counts.set(what, (counts.get(what) ?? 0) + 1);
    } catch (error) {
      failures.push(`seed ${seed}: ${String(error)}`);
    }
  }
  expect(failures.slice(0, 10)).toEqual([]);
  const frequent = [...counts].filter(([, count]) => count >= 50).map(([what]) => what);
  expect(frequent.sort()).toEqual([
    "connected",
    "declined",
    "ended",
    "full",
    "line: answered",
    "line: cancelled",
    "line: declined",
    "line: length",
    "line: merged",
    "line: missed",
    "line: no answer",
    "line: nobody joined",
    "lost",
    "no answer",
    "rang",
    "restarted",
    "simultaneous",
  ]);
});
