import { expect, test } from "vitest";
import { Awareness } from "./awareness.ts";

const source = () => ({ awarenessBytes: 0, send: () => {} });
const state = (client: number, clock: number, bytes: number) => ({
  client,
  clock,
  json: new TextEncoder().encode(JSON.stringify("x".repeat(bytes))),
});

test("an awareness state of the maximum size can be renewed", () => {
  const [awareness, ana] = [new Awareness(), source()];
  for (let clock = 1; clock <= 3; clock++) {
    expect(awareness.take([state(1, clock, 65_530)], ana, 0)).toBe(true);
  }
});

test("a new client receives at most 2 MB of awareness states, however many clients there are", () => {
  const awareness = new Awareness();
  for (let client = 1; client <= 100; client++) {
    awareness.take([state(client, 1, 60_000)], client % 2 === 0 ? source() : undefined, 0);
  }
  const told = awareness.present().reduce((sum, { json }) => sum + json.length, 0);
  expect(told).toBeGreaterThan(1_000_000);
  expect(told).toBeLessThan(2_097_152);
  // The capacity is free again once they have left.
  awareness.expire(30_000);
  expect(awareness.take([state(200, 1, 60_000)], source(), 30_000)).toBe(true);
});
