import { expect, test } from "vitest";
import { currentPolicy, recordPolicy } from "./expiry-policy.ts";

test.each([
  ["a restart", 365, 1],
  ["turning it off", 0, 3],
  ["another limit", 900, 3],
])(
  "the countdown to deleting unused spaces restarts only if the configured number of days changed (case: %s)",
  async (_, between, sinceMs) => {
    const rows = new Map<string, string>();
    const registry = {
      state: async (name: string) => rows.get(name),
      initState: async (name: string, value: string) =>
        rows.set(name, rows.get(name) ?? value).get(name)!,
    };
    await recordPolicy(registry, 365, 1);
    await recordPolicy(registry, between, 2);
    await recordPolicy(registry, 365, 3);
    expect(await currentPolicy(registry)).toMatchObject({ days: 365, sinceMs });
  },
);
