import { describe, expect, test } from "vitest";
import { CircuitBreaker } from "./circuit-breaker.ts";

describe("a circuit breaker", () => {
  test("lets calls through, and opens after the configured number of consecutive failures", async () => {
    const { call, breaker } = make();
    await call("fails");
    await call("fails");
    await call("succeeds");
    await call("fails");
    await call("fails");
    expect(breaker.isClosed).toBe(true);
    await call("fails");
    expect(await call("succeeds")).toBe("CircuitOpen");
  });

  test("ignores errors that do not indicate a server failure", async () => {
    const { call, breaker } = make();
    for (let count = 0; count < 9; count++) expect(await call("objects")).toBe("Error");
    expect(breaker.isClosed).toBe(true);
  });

  test("lets one trial call through after the pause, and closes if it succeeds", async () => {
    const { call, begin, breaker, clock } = make();
    for (let count = 0; count < 3; count++) await call("fails");
    clock.ms += 999;
    expect(await call("succeeds")).toBe("CircuitOpen");
    clock.ms += 1;
    const probe = begin();
    expect(await call("succeeds")).toBe("CircuitOpen");
    probe.succeed();
    expect(await probe.outcome).toBe("done");
    expect(breaker.isClosed).toBe(true);
    expect(await call("succeeds")).toBe("done");
  });

  test("opens again when the trial call fails", async () => {
    const { call, clock } = make();
    for (let count = 0; count < 3; count++) await call("fails");
    clock.ms += 1_000;
    expect(await call("fails")).toBe("Error");
    expect(await call("succeeds")).toBe("CircuitOpen");
    clock.ms += 1_000;
    expect(await call("succeeds")).toBe("done");
  });

  test("ignores the results of calls that were in flight when it opened", async () => {
    const { call, begin, breaker, clock } = make();
    const [late, later] = [begin(), begin()];
    for (let count = 0; count < 3; count++) await call("fails");
    late.succeed();
    await late.outcome;
    expect(breaker.isClosed).toBe(false);
    clock.ms += 1_000;
    expect(await call("succeeds")).toBe("done");
    later.succeed();
    await later.outcome;
    expect(breaker.isClosed).toBe(true);
  });
});

function make() {
  const clock = { ms: 0, now: () => clock.ms };
  const breaker = new CircuitBreaker({
    clock,
    failuresMax: 3,
    pauseMs: 1_000,
    isFailure: (error) => error instanceof Error && error.message === "fails",
  });
  const outcomeOf = (work: () => Promise<string>): Promise<string> =>
    breaker.run(work).catch((error: unknown) => (error instanceof Error ? error.name : "?"));
  const call = (how: "succeeds" | "fails" | "objects") =>
    outcomeOf(async () => {
      if (how !== "succeeds") throw new Error(how);
      return "done";
    });
  const begin = () => {
    const { promise, resolve } = Promise.withResolvers<string>();
    return { outcome: outcomeOf(() => promise), succeed: () => resolve("done") };
  };
  return { clock, breaker, call, begin };
}
