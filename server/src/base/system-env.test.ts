import { expect, test } from "vitest";
import { systemEnv } from "./system-env.ts";

test("dice are bytes of their own and fractions", () => {
  const { random } = systemEnv;
  const [a, b] = [random.bytes(16), random.bytes(16)];
  expect([a.length, a.buffer.byteLength]).toEqual([16, 16]);
  expect(a).not.toEqual(b);
  expect(random.fraction()).toBeGreaterThanOrEqual(0);
  expect(random.fraction()).toBeLessThan(1);
});
