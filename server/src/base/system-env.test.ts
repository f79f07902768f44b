import { expect, test } from "vitest";
import { systemEnv } from "./system-env.ts";

test("the random source returns fresh byte arrays and fractions in [0, 1)", () => {
  const { random } = systemEnv;
  const [a, b] = [random.bytes(16), random.bytes(16)];
  expect([a.length, a.buffer.byteLength]).toEqual([16, 16]);
  expect(a).not.toEqual(b);
  expect(random.fraction()).toBeGreaterThanOrEqual(0);
  expect(random.fraction()).toBeLessThan(1);
});
