/** Sync between devices without a relay, and the limits on a malicious peer. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { documentId } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { decodeFrame, frameOfBatch } from "@skein/shared/protocol/codec.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import type { Frame } from "@skein/shared/protocol/messages.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { arbitraryFrames } from "../../support/arbitrary-frames.ts";
import { type Peer, PeerWorld } from "../../support/peer-world.ts";

const general = documentId(new Uint8Array(8).fill(1));
const say = (text: string) => () => [{ kind: 0x7f, payload: new TextEncoder().encode(text) }];
const entryFrames: ReadonlySet<number | undefined> = new Set([
  layouts.entry.number,
  layouts.entries.number,
]);

async function room(count: number) {
  const world = new PeerWorld();
  const space = await world.newSpace();
  const peers: Peer[] = [];
  for (let index = 0; index < count; index++) peers.push(await world.peer(space));
  return { world, space, peers };
}

const [first, second, third] = [0, 1, 2] as const;
const at = (peers: readonly Peer[], index: number): Peer => {
  const peer = peers[index];
  if (peer === undefined) throw new Error(`peer ${index}`);
  return peer;
};

describe("two devices", () => {
  it("exchange offline and live entries, and track their delivery", async () => {
    const { world, peers } = await room(2);
    const [a, b] = [at(peers, first).tab, at(peers, second).tab];
    await a.writer.append(general, say("apart"));
    await b.writer.append(general, say("apart, too"));
    const { offerer, answerer } = world.connect(at(peers, first), at(peers, second));
    await world.settle();
    await a.writer.append(general, say("together"));
    await world.settle();
    expect([...offerer.endings, ...answerer.endings, ...world.bugs]).toEqual([]);
    expect(a.replica?.applied.vector).toEqual(b.replica?.applied.vector);
    expect([a.sentTo, b.sentTo]).toEqual([2, 1]);
    expect(a.board.clock(b.replicaId).get(a.replicaId)).toBe(2);
    expect(offerer.link.session?.equal).toBe(true);
    expect(answerer.link.session?.equal).toBe(true);
  });
});

describe("a device between two peers", () => {
  it("forwards entries one way and their delivery receipts back", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    world.connect(a, b);
    world.connect(b, c);
    await world.settle();
    for (const text of ["one", "two", "three"]) {
      await a.tab.writer.append(general, say(text));
      await world.settle();
    }
    expect(c.tab.applied).toHaveLength(3);
    expect(a.tab.board.clock(c.tab.replicaId).get(a.tab.replicaId)).toBe(3);
    expect(world.bugs).toEqual([]);
  });

  it("immediately forwards new entries of a log that was requested earlier", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    world.connect(a, b);
    world.connect(b, c);
    await a.tab.writer.append(general, say("one"));
    await world.settle();
    await a.tab.writer.append(general, say("two"));
    await world.settle(1, 0);
    expect(c.tab.applied).toHaveLength(2);
  });
});

describe("a device that is new to a space of many authors", () => {
  it("gets every log from one peer without delay, despite the limit on concurrent requests", async () => {
    const { world, peers } = await room(limits.wantsMax + 20);
    const [holder, newcomer, ...authors] = peers;
    if (holder === undefined || newcomer === undefined) throw new Error("two");
    for (const author of authors) {
      await author.tab.writer.append(general, say("hello"));
      world.connect(author, holder);
    }
    await world.settle();
    expect(holder.tab.applied).toHaveLength(authors.length);
    world.connect(newcomer, holder);
    await world.settle();
    expect(newcomer.tab.applied).toHaveLength(authors.length);
  });
});

describe("a peer that proves a write key", () => {
  it.each([
    ["has no known member and the newest keys", undefined, true, 1],
    ["has no known member and old keys", undefined, false, 0],
    ["belongs to a member with write access and has old keys", true, false, 1],
    ["belongs to a member who lost write access", false, true, 0],
  ] as const)(
    "can add entries only if authorised: a peer that %s",
    async (_, mayWrite, isNewest, taken) => {
      const { world, space, peers } = await room(3);
      const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
      const newest = isNewest ? space.certificate : (await world.newSpace()).certificate;
      const standing = { mayWrite: () => mayWrite, newestCertificate: () => newest };
      await c.tab.writer.append(general, say("passed on"));
      world.connect(c, b);
      const { offerer, answerer } = world.connect(a, b, { standing });
      await a.tab.writer.append(general, say("for all"));
      await b.tab.writer.append(general, say("its own"));
      await world.settle(40);
      const { vector } = a.tab.replica?.applied ?? {};
      expect([b, c].map(({ tab }) => vector?.get(tab.replicaId) ?? 0)).toEqual([taken, taken]);
      // It receives everything, and stays connected.
      expect(b.tab.applied).toHaveLength(3);
      expect([...offerer.endings, ...answerer.endings, ...world.bugs]).toEqual([]);
    },
  );
});

describe("a read-only peer", () => {
  it("receives everything, is asked for nothing, and stays connected", async () => {
    const { world, space, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    const { secret } = await world.suite.signingPairFromSeed(space.seeds.read);
    const access = { mode: "read", accessKey: secret } as const;
    const wires = [world.connect(a, b, {}, { access }), world.connect(b, c, { access })];
    await a.tab.writer.append(general, say("one"));
    await world.settle(40);
    expect(b.tab.applied).toHaveLength(1);
    expect(
      wires.flatMap(({ offerer, answerer }) => [...offerer.endings, ...answerer.endings]),
    ).toEqual([]);
  });

  it("is disconnected if it appends, and its entries are discarded", async () => {
    const { world, space, peers } = await room(2);
    const [a, b] = [at(peers, first), at(peers, second)];
    const { secret } = await world.suite.signingPairFromSeed(space.seeds.read);
    const { offerer, answerer } = world.connect(
      a,
      b,
      {},
      { access: { mode: "read", accessKey: secret } },
    );
    await world.settle(2);
    const { batch } = await b.tab.writer.append(general, say("forged"));
    const { connection } = answerer.link;
    connection.send({
      ...{ type: "alias", log: 77, space: 0, replica: b.tab.replicaId },
      ...{ epoch: b.tab.keyring.current, publicKey: b.access.replicaPublicKey },
    });
    connection.sendEncoded(frameOfBatch(77, b.tab.keyring.current, batch));
    await world.settle(2);
    expect(offerer.endings[0]?.code).toBe(codes.forbidden);
    expect(a.tab.applied).toEqual([]);
  });
});

describe("devices that are all connected", () => {
  it("get each entry once", async () => {
    const { world, peers } = await room(5);
    for (const [index, peer] of peers.entries()) {
      for (const other of peers.slice(index + 1)) world.connect(peer, other);
    }
    await world.settle();
    let entries = 0;
    world.onFrame = (frame) => {
      if (entryFrames.has(frame[0])) entries++;
    };
    for (const { tab } of peers) await tab.writer.append(general, say("hello"));
    await world.settle();
    expect(peers.map(({ tab }) => tab.applied.length)).toEqual([5, 5, 5, 5, 5]);
    expect(entries).toBe(5 * 4);
    expect(world.bugs).toEqual([]);
  });
});

describe("thirty devices with a few neighbours each", () => {
  it("all receive every entry, even after a third of them disconnect", async () => {
    const { world, peers } = await room(30);
    const wires = peers.flatMap((peer, index) =>
      [2, 3, 7].map((step) => {
        const other = (index + step) % peers.length;
        return { index, other, ...world.connect(peer, at(peers, other)) };
      }),
    );
    await world.settle();
    /** Entries sent, as a multiple of what one spanning tree per author would need. */
    const write = async (from: readonly Peer[], to: readonly Peer[]): Promise<number> => {
      let entries = 0;
      world.onFrame = (frame) => {
        if (entryFrames.has(frame[0])) entries++;
      };
      for (const { tab } of from) await tab.writer.append(general, say("hello"));
      await world.settle(30);
      return entries / (from.length * (to.length - 1));
    };
    expect(await write(peers.slice(0, 10), peers)).toBeLessThan(2);
    expect(peers.map(({ tab }) => tab.applied.length)).toEqual(peers.map(() => 10));
    const isGone = (index: number): boolean => index % 3 === 1;
    for (const { index, other, cut } of wires) if (isGone(index) || isGone(other)) cut();
    const left = peers.filter((_, index) => !isGone(index));
    expect(await write(left.slice(0, 10), left)).toBeLessThan(2);
    expect(left.map(({ tab }) => tab.applied.length)).toEqual(left.map(() => 20));
    expect(world.bugs).toEqual([]);
  });
});

describe("a malicious peer", () => {
  const codeOf = (endings: readonly { code: number }[]): number | undefined => endings[0]?.code;

  it("without the space's key is disconnected before it receives any data", async () => {
    const { world, peers } = await room(2);
    const stranger = await world.peer(await world.newSpace());
    const [a, b] = [at(peers, first), at(peers, second)];
    await a.tab.writer.append(general, say("secret"));
    const heard = new Set<string>();
    world.onFrame = (bytes, from) => {
      const frame = decodeFrame(bytes);
      if (from === a.tab.replicaId && !isMalformed(frame)) heard.add(frame.type);
    };
    const { accessKey } = stranger.access;
    const asked = world.connect(b, a, { access: { accessKey } });
    const called = world.connect(a, b, {}, { access: { accessKey } });
    await world.settle(2);
    expect(codeOf(asked.answerer.endings)).toBe(codes.unproven);
    expect(codeOf(called.offerer.endings)).toBe(codes.unproven);
    expect([...heard].toSorted()).toEqual(["bye", "greet", "hello"]);
  });

  it("receives no data by sending a welcome frame before its proof is verified", async () => {
    const { world, peers } = await room(2);
    const stranger = await world.peer(await world.newSpace());
    const [a, b] = [at(peers, first), at(peers, second)];
    await a.tab.writer.append(general, say("secret"));
    const heard = new Set<string>();
    world.onFrame = (bytes, from) => {
      const frame = decodeFrame(bytes);
      if (isMalformed(frame)) return;
      if (from === a.tab.replicaId) heard.add(frame.type);
      else if (frame.type === "hello") {
        const { connection } = called.offerer.link;
        connection.send({
          ...{ type: "welcome", yourSpace: 0, mySpace: 0 },
          ...{ certificate: 0, present: [] },
        });
        const nothing = new Uint8Array(16);
        connection.send({ type: "digest", space: 0, logs: nothing, registers: nothing });
      }
    };
    const called = world.connect(b, a, { access: { accessKey: stranger.access.accessKey } });
    await world.settle(2);
    expect([...heard].toSorted()).toEqual(["bye", "greet"]);
    expect(codeOf(called.answerer.endings)).toBe(codes.outOfTurn);
    expect(a.tab.replica?.exchange.sessions.size).toBe(0);
  });

  it("that impersonates another device is rejected as caller and as callee", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    const lie = { expects: c.tab.replicaId };
    const asked = world.connect(b, a, {}, lie);
    const called = world.connect(a, b, lie);
    await world.settle(2);
    expect(codeOf(asked.answerer.endings)).toBe(codes.unproven);
    expect(codeOf(called.offerer.endings)).toBe(codes.unproven);
  });

  it("cannot authenticate with a proof made for another connection", async () => {
    const { world, peers } = await room(2);
    const [a, b] = [at(peers, first), at(peers, second)];
    const { answerer } = world.connect(a, b, { channel: "peer:cc:dd" });
    await world.settle(2);
    expect(codeOf(answerer.endings)).toBe(codes.unproven);
  });

  it("that is silent or sends data before its proof is dropped without affecting others", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    const good = world.connect(a, c);
    const eager = world.connect(a, b);
    eager.answerer.link.connection.send({
      ...{ type: "digest", space: 0 },
      ...{ logs: new Uint8Array(16), registers: new Uint8Array(16) },
    });
    await world.settle(2);
    expect(codeOf(eager.offerer.endings)).toBe(codes.outOfTurn);
    await a.tab.writer.append(general, say("still here"));
    await world.settle();
    expect(good.offerer.endings).toEqual([]);
    expect(c.tab.applied).toHaveLength(1);
  });

  it("cannot block entries by announcing them and never sending them", async () => {
    const { world, peers } = await room(4);
    const [author, holder, reader, liar] = [0, 1, 2, 3].map((index) => at(peers, index));
    if (!author || !holder || !reader || !liar) throw new Error("four");
    world.connect(author, holder);
    world.connect(holder, reader);
    const bad = world.connect(liar, reader);
    await world.settle();
    const head = { replica: author.tab.replicaId, from: 1, to: 1, hash: new Uint8Array(32) };
    bad.offerer.link.connection.send({ type: "news", space: 0, heads: [head], versions: [] });
    await world.settle(4);
    await author.tab.writer.append(general, say("for everybody"));
    // The device that has them keeps writing, so no idle timeout triggers a comparison.
    for (let count = 1; count <= 6; count++) {
      await holder.tab.writer.append(general, say("still here"));
      await world.settle(5, 1_000);
    }
    expect(reader.tab.applied).toHaveLength(6 + 1);
  });

  it("that floods is disconnected without affecting others", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    const good = world.connect(a, c);
    const bad = world.connect(a, b);
    await world.settle(2);
    const { connection } = bad.answerer.link;
    for (let token = 1; token <= 25_000; token++) connection.send({ type: "pong", token });
    await world.settle(1);
    expect(codeOf(bad.offerer.endings)).toBe(codes.tooFast);
    await a.tab.writer.append(general, say("still here"));
    await world.settle();
    expect(good.offerer.endings).toEqual([]);
    expect(c.tab.applied).toHaveLength(1);
  });

  it("is disconnected if it presents its own signing key for another device's log", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    const { offerer, answerer } = world.connect(a, b);
    await world.settle(2);
    answerer.link.connection.send({
      ...{ type: "alias", log: 77, space: 0, replica: c.tab.replicaId },
      ...{ epoch: b.tab.keyring.current, publicKey: b.access.replicaPublicKey },
    });
    await world.settle(1);
    expect(codeOf(offerer.endings)).toBe(codes.entryRefused);
    expect(a.tab.applied).toEqual([]);
  });

  it("that sends arbitrary frames ends at most its own connection", async () => {
    const { world, peers } = await room(3);
    const [a, b, c] = [at(peers, first), at(peers, second), at(peers, third)];
    const good = world.connect(a, c);
    await b.tab.writer.append(general, say("something to speak of"));
    const frames = await Promise.all(
      Object.values(arbitraryFrames).map((ofType) =>
        fc.sample(ofType as fc.Arbitrary<Frame>, { numRuns: 6, seed: 31 }),
      ),
    );
    for (const frame of frames.flat()) {
      const bad = world.connect(a, b);
      await world.settle(1);
      // Frames refer to the only space and to an announced log.
      const said = {
        ...frame,
        ...("space" in frame && { space: 0 }),
        ...("log" in frame && { log: 0 }),
      };
      bad.answerer.link.connection.send(said);
      await world.settle(1);
      bad.cut();
    }
    expect(world.bugs).toEqual([]);
    await a.tab.writer.append(general, say("still here"));
    await world.settle();
    expect(good.offerer.endings).toEqual([]);
    expect(c.tab.applied).toHaveLength(2);
  });
});
