/** Wraps a store to record the duration of each call in a Prometheus histogram. */
import { Histogram } from "prom-client";
import type { RelayStore } from "./store.ts";

export type StoreTimes = Histogram<"verb" | "outcome">;

export const newStoreTimes = (): StoreTimes =>
  new Histogram({
    name: "skein_store_seconds",
    help: "Duration of store calls.",
    labelNames: ["verb", "outcome"],
    // From an embedded store's sub-millisecond replies to a failing database's timeouts.
    buckets: [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5],
    registers: [],
  });

export function timedStore(store: RelayStore, times: StoreTimes): RelayStore {
  const calls = new Map<PropertyKey, unknown>();
  return new Proxy(store, {
    get(_target, verb) {
      const known = calls.get(verb);
      if (known !== undefined) return known;
      const member: unknown = Reflect.get(store, verb, store);
      if (typeof member !== "function" || typeof verb !== "string") return member;
      const call = timed(store, verb, member as Call, times);
      calls.set(verb, call);
      return call;
    },
  });
}

type Call = (...args: unknown[]) => unknown;

function timed(store: RelayStore, verb: string, call: Call, times: StoreTimes): Call {
  return (...args) => {
    const beganMs = performance.now();
    const answer = call.apply(store, args);
    if (!(answer instanceof Promise)) return answer;
    const note = (outcome: "done" | "failed") => (): void => {
      times.observe({ verb, outcome }, (performance.now() - beganMs) / 1_000);
    };
    answer.then(note("done"), note("failed"));
    return answer;
  };
}
