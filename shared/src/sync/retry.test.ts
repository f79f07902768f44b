import { describe, expect, it } from "vitest";
import { codes } from "../protocol/codes.ts";
import { Retry } from "./retry.ts";

function setup(fraction: number) {
  let now = 0;
  const retry = new Retry({
    clock: { now: () => now },
    random: { bytes: (length) => new Uint8Array(length), fraction: () => fraction },
  });
  return { retry, advance: (ms: number) => (now += ms) };
}
const lost = { code: codes.goingAway, retryAfterMs: 0, detail: "" };
const untilMs = (retry: Retry): number =>
  retry.state.kind === "waiting" ? retry.state.untilMs : Number.NaN;

describe("retrying a connection", () => {
  it("doubles the maximum delay, up to 30 seconds", () => {
    const { retry } = setup(0.999);
    const waits = Array.from({ length: 9 }, () => {
      retry.ended(lost);
      return untilMs(retry);
    });
    expect(waits.slice(0, 4)).toEqual([500, 999, 1_998, 3_996]);
    expect(waits.at(-1)).toBe(29_970);
  });

  it("reconnects quickly after a long-lived connection, and restarts the backoff if that fails", () => {
    const { retry, advance } = setup(0.5);
    retry.ended(lost);
    retry.ended(lost);
    retry.connected();
    advance(20_000);
    const waits = Array.from({ length: 3 }, () => {
      retry.ended(lost);
      return untilMs(retry) - 20_000;
    });
    expect(waits).toEqual([50, 250, 500]);
  });

  it("keeps backing off if each connection drops immediately", () => {
    const { retry } = setup(0.5);
    const waits = Array.from({ length: 3 }, () => {
      retry.connected();
      retry.ended(lost);
      return untilMs(retry);
    });
    expect(waits).toEqual([250, 500, 1_000]);
  });

  it("waits at least as long as the server requested", () => {
    const { retry } = setup(0);
    retry.ended({ code: codes.tooFast, retryAfterMs: 7_000, detail: "" });
    expect(untilMs(retry)).toBe(7_000);
    retry.ended({ code: codes.malformed, retryAfterMs: 0, detail: "" });
    expect(untilMs(retry)).toBe(60_000);
  });

  it("stops after a permanent refusal until something changed", () => {
    const { retry, advance } = setup(0);
    retry.ended({ code: codes.unproven, retryAfterMs: 0, detail: "keys have changed" });
    advance(1e9);
    expect(retry.due).toBe(false);
    retry.reset();
    expect(retry.due).toBe(true);
  });
});
