/** Mesh topology over in-memory channels, and the limits on a malicious member's device. */
import { describe, expect, it } from "vitest";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Candidate } from "@skein/shared/protocol/signal.ts";
import { PeerTransport, unaskedMax } from "@skein/client/transport/peer-transport.ts";
import { type Member, MeshRoom, write } from "../../support/mesh-room.ts";

const pairOf = ([first, second]: readonly Member[]): readonly [Member, Member] => {
  if (first === undefined || second === undefined) throw new Error("two members");
  return [first, second];
};

it("a device reserves peer connections for spaces that its user joined, even if others add it to many more", async () => {
  const { world, hub, all } = await MeshRoom.of(1);
  const [own] = all;
  if (own === undefined) throw new Error("nobody");
  const transport = new PeerTransport({
    ...{ env: world.env, suite: world.suite, newSocket: hub.newSocket, servers: () => [] },
    ...{ durable: true, on: true, onChanged: () => {}, onBug: (error) => world.bugs.push(error) },
  });
  // All ids are greater than the device's own, so it makes the offers.
  const others = Array.from({ length: 7 }, (_, at) => `${"f".repeat(31)}${at}` as ReplicaId);
  const enter = (number: number, isUnasked: boolean) => {
    const tag = number.toString(16).padStart(32, "0") as SpaceTag;
    transport.add({
      access: { ...own.access, tag, isUnasked },
      ...{ present: () => others, hasRelay: () => true, ephemeral: () => {}, onOpen: () => {} },
    });
  };
  for (let number = 0; number < 20; number++) enter(number, true);
  transport.look();
  expect(hub.made).toBe(unaskedMax);
  enter(20, false);
  transport.look();
  expect(hub.made).toBe(unaskedMax + 7);
  // Spaces without a slot wait for a connection to end, instead of spinning on an expired timer.
  world.nowMs += 2_000;
  transport.tick();
  expect(transport.wakeAtMs()).toBeGreaterThan(world.nowMs);
  transport.close();
  expect(world.bugs).toEqual([]);
});

describe("a mesh", () => {
  it("of eight devices is fully connected", async () => {
    const room = await MeshRoom.of(8);
    await room.world.settle();
    expect(room.sizes).toEqual(Array.from({ length: 8 }, () => 7));
    expect(room.hub.made).toBe(8 * 7);
    expect(room.world.bugs).toEqual([]);
  });

  it("of thirty devices gives each a few neighbours, reaches all, and replaces lost neighbours", async () => {
    const room = await MeshRoom.of(30);
    await room.world.settle(20);
    const isFew = (): boolean => room.sizes.every((size) => size >= 5 && size <= 12);
    expect(isFew()).toBe(true);
    for (const member of room.all.slice(0, 10)) {
      member.present = false;
      member.mesh.close(codes.goingAway, "gone");
    }
    await room.world.settle(40, 1_000);
    const left = room.all.slice(10);
    const few = left.map(({ mesh }) => [...mesh.links()].length);
    expect(few.every((size) => size >= 5 && size <= 12)).toBe(true);
    await write(pairOf(left)[0], "hello");
    await room.world.settle(20);
    expect(left.map(({ tab }) => tab.applied.length)).toEqual(left.map(() => 1));
    expect(room.world.bugs).toEqual([]);
  });

  it("keeps slots for others when many devices of one member connect", async () => {
    const room = await MeshRoom.of(24);
    const [asked, ...others] = room.all;
    const many = new Set(others.slice(0, 16).map(({ tab }) => tab.replicaId));
    const someone = "ab".repeat(16) as MemberId;
    room.memberOf = (replica) => (many.has(replica) ? someone : undefined);
    if (asked === undefined) throw new Error("nobody");
    for (const from of many) {
      const signal = { kind: "call", attempt: room.world.env.random.bytes(8) } as const;
      room.deliver({ from, to: asked.tab.replicaId, signal });
    }
    await room.world.settle(20);
    const linked = [...asked.mesh.links()].map(([replica]) => replica);
    expect(linked.filter((replica) => !many.has(replica)).length).toBeGreaterThanOrEqual(3);
    expect(room.sizes.every((size) => size >= 5 && size <= 12)).toBe(true);
    expect(room.world.bugs).toEqual([]);
  });

  it("reconnects after every channel fails, whichever side detects it", async () => {
    const room = await MeshRoom.of(4);
    await room.world.settle();
    room.hub.cut();
    await room.world.settle(20);
    expect(room.sizes).toEqual([3, 3, 3, 3]);
  });

  it("reconnects over known routes after an interruption without a relay", async () => {
    const room = await MeshRoom.of(3);
    await room.world.settle();
    const sessions = () => room.all.map(({ mesh }) => [...mesh.links()].map(([, each]) => each));
    const before = sessions();
    room.hasRelay = false;
    room.hub.hold(true);
    await room.world.settle(15, 1_000);
    room.hub.loseWays();
    await room.world.settle(30, 1_000);
    room.hub.hold(false);
    await room.world.settle(60, 1_000);
    expect(room.all.flatMap(({ mesh }) => mesh.dropped)).toEqual([]);
    expect(
      sessions()
        .flat()
        .every((each, index) => each === before.flat()[index]),
    ).toBe(true);
    await write(pairOf(room.all)[0], "hello");
    await room.world.settle();
    expect(room.all.map(({ tab }) => tab.applied.length)).toEqual([1, 1, 1]);
  });

  it("reconnects immediately when only the answering side has closed the connection", async () => {
    const room = await MeshRoom.of(2);
    await room.world.settle();
    // The offering side does not notice, and looks for a new route within the old connection.
    room.hub.cutAnswerers();
    room.hub.loseWays();
    await room.world.settle(4);
    expect(room.all.flatMap(({ mesh }) => mesh.dropped.map(({ code }) => code))).not.toContain(
      codes.unproven,
    );
    expect(room.sizes).toEqual([1, 1]);
    await write(pairOf(room.all)[0], "hello");
    await room.world.settle();
    expect(room.all.map(({ tab }) => tab.applied.length)).toEqual([1, 1]);
    expect(room.world.bugs).toEqual([]);
  });

  it("connects two devices after each was briefly unreachable for the other", async () => {
    const room = await MeshRoom.of(2);
    const [offers, calls] = pairOf(room.all);
    calls.present = false;
    await room.world.settle(4);
    calls.present = true;
    const { present } = offers;
    offers.present = false;
    // The device with the smaller id does not see the other, which therefore calls it.
    await room.world.settle(4, 1_000);
    offers.present = present;
    await room.world.settle(12, 1_000);
    expect(room.sizes).toEqual([1, 1]);
  });
});

describe("in a mesh", () => {
  it("replaying old connection setup messages does not close or replace working connections", async () => {
    const room = await MeshRoom.of(3);
    await room.world.settle();
    const recorded = [...room.said];
    room.hub.cut();
    await room.world.settle(20);
    const before = room.all.map(({ mesh }) => [...mesh.links()].map(([, session]) => session));
    expect(before.map(({ length }) => length)).toEqual([2, 2, 2]);
    for (let round = 0; round < 3; round++) {
      for (const said of recorded) room.deliver(said);
      await room.world.settle(8, 1_000);
    }
    expect(room.all.map(({ mesh }) => [...mesh.links()].map(([, session]) => session))).toEqual(
      before,
    );
  });

  it("a device that floods offers gets only a few connections, and others keep theirs", async () => {
    const room = await MeshRoom.of(3);
    await room.world.settle();
    const [hostile, victim] = pairOf(room.all);
    const [offer] = room.said.filter(({ signal }) => signal.kind === "offer");
    if (offer?.signal.kind !== "offer") throw new Error("no offer");
    const made = room.hub.made;
    for (let count = 0; count < 1_000; count++) {
      const attempt = room.world.env.random.bytes(8);
      const signal = { ...offer.signal, attempt };
      room.deliver({ from: hostile.tab.replicaId, to: victim.tab.replicaId, signal });
    }
    await room.world.settle(2);
    expect(room.hub.made - made).toBeLessThanOrEqual(2);
    expect(room.sizes).toEqual([2, 2, 2]);
  });

  it("a device tries only a limited number of network addresses from a peer that floods it with them", async () => {
    const room = await MeshRoom.of(3);
    await room.world.settle();
    const [hostile, victim] = pairOf(room.all);
    const [from, to] = [hostile.tab.replicaId, victim.tab.replicaId];
    const offer = room.said.find((said) => said.from === from && said.to === to)?.signal;
    if (offer?.kind !== "offer") throw new Error("no offer");
    const home = Array.from({ length: 16 }, (_, index) => ({
      ...{ type: "host", priority: 1, port: 5_353, address: `192.168.0.${index + 1}` },
    })) satisfies Candidate[];
    const description = { ...offer.description, candidates: home };
    const { attempt } = offer;
    const before = room.hub.addresses;
    for (let round = 1; round <= 100; round++) {
      room.deliver({ from, to, signal: { ...offer, round, description } });
      room.deliver({ from, to, signal: { kind: "candidates", attempt, candidates: home } });
    }
    await room.world.settle(2);
    expect(room.hub.addresses - before).toBeLessThanOrEqual(100);
    expect(room.sizes).toEqual([2, 2, 2]);
  });

  it("a channel that sends invalid frames is closed with a reason and reopened", async () => {
    const room = await MeshRoom.of(2);
    await room.world.settle();
    room.hub.inject(new Uint8Array(100).fill(0xff));
    await room.world.settle(1, 0);
    const dropped = room.all.flatMap(({ mesh }) => mesh.dropped);
    expect(dropped.map(({ code }) => code)).toContain(codes.tooLarge);
    await room.world.settle(80, 1_000);
    expect(room.sizes).toEqual([1, 1]);
  });

  it("a device that floods cannot reconnect immediately, however often it tries", async () => {
    const room = await MeshRoom.of(3);
    await room.world.settle();
    const [victim, hostile] = pairOf(room.all);
    const [from, to] = [hostile.tab.replicaId, victim.tab.replicaId];
    const flood = async (): Promise<void> => {
      const session = new Map(hostile.mesh.links()).get(to);
      for (let token = 1; token <= 25_000; token++)
        session?.connection.send({ type: "pong", token });
      await room.world.settle(2);
    };
    await flood();
    expect(victim.mesh.dropped.map(({ code }) => code)).toEqual([codes.tooFast]);
    const made = room.hub.made;
    for (let count = 0; count < 20; count++) {
      const signal = { kind: "call", attempt: room.world.env.random.bytes(8) } as const;
      room.deliver({ from, to, signal });
      await room.world.settle(2);
    }
    expect(room.hub.made).toBe(made);
    expect(room.sizes).toEqual([1, 1, 2]);
    await room.world.settle(80, 1_000);
    expect(room.sizes).toEqual([2, 2, 2]);
  });

  it("data interrupted in the middle of a frame arrives once and intact", async () => {
    const room = await MeshRoom.of(2);
    await room.world.settle();
    const [a, b] = pairOf(room.all);
    let large = 0;
    room.hub.loses = (message) => message.length === 16_384 && ++large > 1;
    await write(a, "x".repeat(60_000));
    await room.world.settle(2, 0);
    expect(large).toBeGreaterThan(1);
    expect(b.tab.applied).toEqual([]);
    room.hub.cut();
    room.hub.loses = () => false;
    await room.world.settle(20);
    expect(b.tab.applied).toHaveLength(1);
    expect(a.tab.sentTo).toBe(1);
  });
});
