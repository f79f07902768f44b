import { expect, it } from "vitest";
import { epochId, replicaId, type ReplicaId, spaceTag } from "../id/id.ts";
import { encodeEphemeral } from "../protocol/ephemeral.ts";
import { MessageForwarder } from "./message-forwarder.ts";

const id = (byte: number): ReplicaId => replicaId(new Uint8Array(16).fill(byte));
const [self, ana, ben, eva] = [id(1), id(2), id(3), id(4)];

const ephemeral = (from: ReplicaId, to: ReplicaId | undefined): Uint8Array =>
  encodeEphemeral({
    ...{ suite: 1, from, to, counter: 1, nonce: new Uint8Array(16) },
    ...{ space: spaceTag(new Uint8Array(16)), epoch: epochId(new Uint8Array(8)) },
    ...{ bodyHash: new Uint8Array(32), signature: new Uint8Array(64), body: new Uint8Array(20) },
  });

function room() {
  let nowMs = 0;
  const heard: ReplicaId[] = [];
  const neighbour = (replica: ReplicaId) => ({
    proven: new Set([replica]),
    withRelay: false,
    sendEphemeral: () => heard.push(replica),
  });
  const [toAna, toBen, relay] = [
    neighbour(ana),
    neighbour(ben),
    { ...neighbour(eva), proven: new Set<ReplicaId>(), withRelay: true },
  ];
  const random = { bytes: (length: number) => new Uint8Array(length), fraction: () => 0 };
  const passing = new MessageForwarder({ clock: { now: () => nowMs }, random }, self);
  const sessions = [toAna, toBen, relay];
  const take = (source: (typeof sessions)[number], bytes: Uint8Array) =>
    passing.take(sessions, source, new Uint8Array(32), bytes);
  const toAll = (among: readonly (typeof toAna)[], hereCount: number) => {
    const sentEphemerals = { from: ana, publicKey: new Uint8Array(32), bytes: new Uint8Array(1) };
    passing.takeForAll(among, toAna, sentEphemerals, hereCount);
    return heard.splice(0);
  };
  const pass = (ms: number) => (nowMs += ms);
  return { heard, neighbour, take, toAll, toAna, toBen, relay, pass };
}

it("forwards messages between two peers, but not broadcasts or those for this device", () => {
  const { heard, take, toAna } = room();
  expect(take(toAna, ephemeral(ana, ben))).toBe(true);
  expect(heard).toEqual([ben]);
  expect(take(toAna, ephemeral(ana, self))).toBe(false);
  expect(take(toAna, ephemeral(ana, undefined))).toBe(false);
  expect(heard).toEqual([ben]);
});

it("drops messages that were already forwarded or whose recipient is unreachable", () => {
  const { heard, take, toAna } = room();
  expect(take(toAna, ephemeral(eva, ben))).toBe(true);
  expect(take(toAna, ephemeral(ana, eva))).toBe(true);
  expect(heard).toEqual([]);
});

it("rate-limits forwarding for a flooding peer, without affecting others", () => {
  const { heard, take, toAna, toBen, pass } = room();
  for (let count = 0; count < 5_000; count++) take(toAna, ephemeral(ana, ben));
  expect(heard.length).toBeLessThanOrEqual(100);
  heard.splice(0);
  take(toBen, ephemeral(ben, ana));
  expect(heard).toEqual([ana]);
  pass(1_000);
  take(toAna, ephemeral(ana, ben));
  expect(heard).toEqual([ana, ben]);
});

it("forwards broadcasts if not all peers are directly connected and no relay does it", () => {
  const { neighbour, toAll, toAna, toBen, relay } = room();
  const toEva = neighbour(eva);
  expect(toAll([toAna, toBen, toEva], 9)).toEqual([ben, eva]);
  expect(toAll([toAna, toBen, toEva, neighbour(id(5))], 4)).toEqual([]);
  // Even in a small group, two peers may have no direct connection.
  expect(toAll([toAna, toBen], 2)).toEqual([ben]);
  expect(toAll([toAna, toBen, relay], 9)).toEqual([]);
  for (let count = 0; count < 5_000; count++) toAll([toAna, toBen], 9);
  expect(toAll([toAna, toBen], 9)).toEqual([]);
});
