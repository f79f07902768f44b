import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { HeldHandovers } from "@skein/shared/device/register-topics.ts";
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Device } from "../../engine/core/device.ts";
import { HandingOver } from "./handing-over.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { Scheduler } from "../../platform/scheduler.ts";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

const mallory = "aa".repeat(16) as ReplicaId;

/**
 * A space in which a member keeps publishing encrypted key handovers, none of them for this device.
 */
function space(tag: string) {
  const handovers = new Map<ReplicaId, HeldHandovers>();
  const changes = new Cell(0);
  const looked = vi.fn<() => object>(() => ({ kind: "shared" }));
  const core = {
    ...{ tag: tag.repeat(16) as SpaceTag, replica: "bb".repeat(16), ready: Promise.resolve() },
    ...{
      record: { get: looked, subscribe: () => () => {} },
      membership: new Cell({}),
      registersVersion: changes,
    },
    board: { handovers },
    memberOf: () => "cc".repeat(16) as MemberId,
    identity: () => ({ device: { agreement: {} } }),
  } as unknown as SpaceCore;
  const box = { ephemeral: new Uint8Array(32), encrypted: new Uint8Array(41) };
  const handOver = () => {
    const number = changes.get() + 1;
    handovers.set(mallory, { number, handovers: [{ boxes: [box], keys: new Uint8Array(0) }] });
    changes.set(number);
  };
  return { core, looked, handOver };
}

function handing(cores: readonly SpaceCore[], agree: () => Promise<undefined>) {
  const device = {
    env: { clock: { now: () => Date.now() } },
    scheduler: new Scheduler(),
    suite: { agree },
    troubles: { storage: () => {} },
  } as unknown as Device;
  const host = {
    device,
    cores: new Cell(cores),
    ofIdle: () => [],
    give: () => true,
    enter: async () => {},
  };
  return new HandingOver(host);
}

it("a device that is sent a conversation's keys 300 times in a minute attempts fewer than 30 decryptions", async () => {
  const { core, handOver } = space("01");
  const agree = vi.fn<() => Promise<undefined>>(async () => undefined);
  const over = handing([core], agree);
  for (let at = 0; at < 300; at++) {
    handOver();
    await vi.advanceTimersByTimeAsync(200);
  }
  expect(agree.mock.calls.length).toBeLessThan(30);
  // The newest handover is still checked.
  const before = agree.mock.calls.length;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(agree.mock.calls.length).toBe(before + 1);
  over.close();
});

it("checks again for conversation keys sent to this device if the member list changes during a check", async () => {
  const [one, two] = [space("01"), space("02")];
  let release = () => {};
  const agree = () =>
    new Promise<undefined>((done) => {
      release = () => done(undefined);
    });
  const over = handing([one.core, two.core], agree);
  two.handOver();
  await vi.advanceTimersByTimeAsync(300);
  const looks = one.looked.mock.calls.length;
  expect(looks).toBeGreaterThan(0);
  one.core.membership.set({ ...one.core.membership.get() });
  await vi.advanceTimersByTimeAsync(300);
  release();
  await vi.advanceTimersByTimeAsync(300);
  // The second scan repeats at least every lookup of the first.
  expect(one.looked.mock.calls.length).toBeGreaterThanOrEqual(looks * 2);
  over.close();
});
