import { describe, expect, it } from "vitest";
import type { Session } from "../../sync/session.ts";
import { SnapshotBootstrap } from "./bootstrap.ts";
import { snapshotPolicy } from "./policy.ts";

/** The relay lists a long log and a notice, which never arrives. Other registers do, for a while. */
function secondsUntilGivingUp(arrivingSeconds: number): number {
  let seconds = 0;
  const registers: unknown[] = [];
  const ignore = () => {};
  const bootstrap = new SnapshotBootstrap({
    env: { clock: { now: () => seconds * 1_000 } },
    ...{ self: "self", noticeName: "notice", policy: snapshotPolicy, isPartial: false },
    board: { notices: new Map(), hasNotice: () => false },
    host: {
      ...{ registers, heads: [], applied: new Map(), ownLog: "self" },
      ...{ holdBack: ignore, tellHeads: ignore, wantSnapshot: ignore, onChanged: ignore },
    },
  } as never);
  const relay = {
    withRelay: true,
    startOf: ignore,
    isForked: ignore,
    branches: () => [],
  } as never as Session;
  const head = { replica: "other", from: 1, to: 10_000, hash: new Uint8Array(32) };
  const notice = { replica: "other", name: "notice", number: 1 };
  bootstrap.onListed(relay, { kind: "heads", rows: [head as never], isComplete: true });
  bootstrap.onListed(relay, { kind: "versions", rows: [notice as never], isComplete: true });
  while (bootstrap.phase === "deciding" && seconds < 1_000) {
    if (seconds++ < arrivingSeconds) registers.push(...Array.from({ length: 10 }, () => ({})));
    bootstrap.tick();
  }
  return seconds;
}

describe("a new device waits for a snapshot's announcement", () => {
  it("for five seconds if nothing arrives", () => expect(secondsUntilGivingUp(0)).toBe(5));

  it("while other members' receipts keep arriving ahead of it", () =>
    expect(secondsUntilGivingUp(30)).toBe(35));

  it("for about two minutes at most", () => expect(secondsUntilGivingUp(Infinity)).toBe(125));
});
