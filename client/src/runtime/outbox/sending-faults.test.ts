import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { expect, it } from "vitest";
import type { Network } from "../../engine/api/sync.ts";
import { Cell } from "../../platform/observable.ts";
import { sendingFaultsOf } from "./sending-faults.ts";
import type { HoleFact, LeaderStatus, SpaceStatus } from "../../engine/core/status.ts";

const [tag, log, bens] = ["garden" as SpaceTag, "a1" as ReplicaId, "b1" as ReplicaId];
const core = {
  tag,
  log,
  sent: new Cell({ sentTo: 5, storedTo: 5 }),
  mayOnlyRead: false,
  record: new Cell(0),
};

function faultsWith(network: Network, holes: readonly HoleFact[] = []) {
  const status = { network, holes } as Partial<SpaceStatus> as SpaceStatus;
  const spaces: LeaderStatus["spaces"] = new Map([[tag, status]]);
  return sendingFaultsOf(core, new Cell({ spaces })).get();
}

const relay = "tea.local";
const connected: Network = { kind: "connected", relay };

it("a temporary network error is not a send failure", () => {
  const waiting: Network = { kind: "waiting", relay, retryAtMs: 1, reason: "away" };
  const networks: readonly Network[] = [connected, waiting, { kind: "off" }];
  for (const network of networks) {
    expect(faultsWith(network)).toEqual({ refused: undefined, damagedFrom: Infinity });
  }
});

it("sending is reported as failed if the relay refuses the device or one of the device's own unsent changes is corrupted", () => {
  const refusal: Network = { kind: "refused", relay, code: 4403, reason: "" };
  expect(faultsWith(refusal).refused).toEqual({ kind: "refused", code: 4403, relay });
  const hole = { first: 7, last: 8, applied: true };
  expect(faultsWith(connected, [{ replica: log, ...hole }]).damagedFrom).toBe(7);
  expect(faultsWith(connected, [{ replica: bens, ...hole }]).damagedFrom).toBe(Infinity);
  // Other devices have these entries and can restore them.
  const known = { replica: log, first: 4, last: 5, applied: true };
  expect(faultsWith(connected, [known]).damagedFrom).toBe(Infinity);
});
