import { describe, expect, it } from "vitest";
import { concatBytes, equalBytes } from "../bytes/bytes.ts";
import { MemoryLogStore } from "../log/memory-store.ts";
import { encodeFrame } from "../protocol/codec.ts";
import { codes } from "../protocol/codes.ts";
import { protocolVersion } from "../protocol/version.ts";
import { Connection } from "./connection.ts";
import {
  Author,
  newEnv,
  ownAppend,
  random,
  register,
  settle,
  suite,
  tag,
  TestParty,
} from "./parties.contract.ts";

/** Never splits a log, and only reports forks. */
const told = { heals: false };

describe("two devices and a relay", () => {
  it("converge, and the author gets the relay's storage acknowledgement", async () => {
    const env = newEnv();
    const [ana, ben] = [await Author.make(), await Author.make()];
    const relay = new TestParty("relay", env);
    const a = new TestParty("device", env, [ana.replica]);
    const b = new TestParty("device", env, [ben.replica]);
    await ownAppend(a, await ana.write(3));
    a.connect(relay);
    b.connect(relay);
    await settle();
    await ownAppend(b, await ben.write(1));
    await ownAppend(a, await ana.write(2));
    await settle();
    for (const party of [relay, a, b]) {
      expect(party.exchange.holdings.to(ana.replica)).toBe(5);
      expect(party.exchange.holdings.to(ben.replica)).toBe(1);
      expect(party.endings).toEqual([]);
    }
    expect(a.stored.at(-1)).toEqual([ana.replica, 5]);
    expect(a.session?.equal).toBe(true);
    expect(b.session?.equal).toBe(true);
  });

  it("do not wait for the entries of a member who is now read-only", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const relay = new TestParty("relay", env);
    // Her app knows that she is read-only, and sends none of her entries.
    const a = new TestParty("device", env);
    [a.mode, a.proves] = ["read", [ana.pair.publicKey]];
    await ownAppend(a, await ana.write(3));
    a.connect(relay);
    await settle();
    expect(relay.session?.holdsTo(ana.replica)).toBe(3);
    expect(relay.exchange.holdings.to(ana.replica)).toBe(0);
    expect(relay.session?.missing).toBe(0);
    expect(relay.session?.equal).toBe(true);
  });

  it("catch up on a long log under flow control after a disconnect", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const relay = new TestParty("relay", env);
    const a = new TestParty("device", env, [ana.replica]);
    const b = new TestParty("device", env);
    for (let round = 0; round < 60; round++) await ownAppend(a, await ana.write(20, 2_000));
    const first = a.connect(relay);
    await settle();
    first.cut();
    a.connect(relay);
    await settle();
    b.connect(relay);
    for (let turn = 0; turn < 20; turn++) {
      await settle();
      env.advance(1_000);
      for (const connection of [a.session?.connection, b.session?.connection]) connection?.tick();
    }
    expect(relay.exchange.holdings.to(ana.replica)).toBe(1_200);
    expect(b.exchange.holdings.to(ana.replica)).toBe(1_200);
  });

  it("confirm to an author that the relay has stored their entries, even if another device uploaded them first", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const batch = await ana.write(2);
    const relay = new TestParty("relay", env);
    const author = new TestParty("device", env, [ana.replica]);
    const other = new TestParty("device", env, [ana.replica]);
    for (const party of [author, other]) await ownAppend(party, batch);
    const read = author.store.read.bind(author.store);
    let go = (): void => {};
    const gate = new Promise<void>((resolve) => (go = resolve));
    author.store.read = (...of) => gate.then(() => read(...of));
    const { theirs } = author.connect(relay);
    await settle();
    other.connect(relay);
    await settle();
    expect(relay.exchange.holdings.to(ana.replica)).toBe(2);
    expect(author.stored).toEqual([]);

    go();
    await settle();
    theirs.tick();
    await settle();
    expect(author.stored).toEqual([[ana.replica, 2]]);
    expect(author.endings).toEqual([]);
  });

  it("store entries in one batch if they arrive while a device is busy", async () => {
    const env = newEnv();
    const [ana, ben] = [await Author.make(), await Author.make()];
    const relay = new TestParty("relay", env);
    const writer = new TestParty("device", env, [ana.replica, ben.replica]);
    const reader = new TestParty("device", env);
    let come = (): void => {};
    reader.turnToStore = () => new Promise((resolve) => (come = resolve));
    const kept: number[] = [];
    const append = reader.store.append.bind(reader.store);
    reader.store.append = (space, batches) => {
      kept.push(batches.length);
      return append(space, batches);
    };
    writer.connect(relay);
    reader.connect(relay);
    await settle();
    for (const author of [ana, ben, ana]) {
      await ownAppend(writer, await author.write(1));
      await settle();
    }
    expect(kept).toEqual([]);
    expect(reader.exchange.idle).toBe(false);

    come();
    await settle();
    expect(kept).toEqual([3]);
    expect(reader.exchange.holdings.to(ana.replica)).toBe(2);
    expect(reader.exchange.holdings.to(ben.replica)).toBe(1);
    expect(reader.exchange.idle).toBe(true);
  });

  it("end the session of a peer that sends a wrong signature, and store nothing", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const relay = new TestParty("relay", env);
    const a = new TestParty("device", env, [ana.replica]);
    const batch = await ana.write(2);
    const forged = { ...batch, signature: batch.signature.map((byte) => byte ^ 1) };
    await a.store.append(tag, [forged]);
    a.connect(relay);
    a.exchange.ownHeld({
      replica: ana.replica,
      publicKey: ana.pair.publicKey,
      from: 1,
      to: 2,
      hash: ana.hash,
    });
    await settle();
    expect(a.endings[0]).toMatchObject({ by: "them", code: codes.entryRefused });
    expect(relay.exchange.holdings.to(ana.replica)).toBe(0);
  });

  it("distinguish a fork from a wrong signature, end no session and overwrite nothing", async () => {
    const env = newEnv();
    const pair = await suite.newSigningPair();
    const [one, two] = [new Author(pair), new Author(pair)];
    const relay = new TestParty("relay", env, [], new MemoryLogStore(), told);
    const a = new TestParty("device", env, [one.replica], new MemoryLogStore(), told);
    const b = new TestParty("device", env, [two.replica], new MemoryLogStore(), told);
    await ownAppend(a, await one.write(3));
    await ownAppend(b, await two.write(5));
    a.connect(relay);
    await settle();
    b.connect(relay);
    await settle();
    expect(relay.exchange.holdings.to(one.replica)).toBe(3);
    expect(relay.exchange.holdings.head(one.replica)?.hash).toEqual(one.hash);
    expect(b.forks).toContain(two.replica);
    expect([...a.endings, ...b.endings, ...relay.endings]).toEqual([]);
  });

  it("keep syncing other logs when the relay has a much longer, conflicting copy of one log", async () => {
    const env = newEnv();
    const pair = await suite.newSigningPair();
    const [long, short] = [new Author(pair), new Author(pair)];
    const other = await Author.make();
    const relay = new TestParty("relay", env);
    const b = new TestParty("device", env, [short.replica]);
    for (let round = 0; round < 30; round++) await ownAppend(relay, await long.write(3, 20_000));
    await ownAppend(b, await short.write(1));
    b.connect(relay, 5);
    await settle();
    await settle();
    await ownAppend(relay, await other.write(2));
    await settle();
    await settle();
    expect(b.exchange.holdings.to(other.replica)).toBe(2);
    expect(b.forks).toEqual([short.replica]);
    expect([...b.endings, ...relay.endings]).toEqual([]);
  });

  it("acknowledge only the entry that the relay stored when a device and its clone write conflicting entries", async () => {
    const env = newEnv();
    const pair = await suite.newSigningPair();
    const [one, two] = [new Author(pair), new Author(pair)];
    const common = await one.write(2);
    [two.seq, two.hash] = [one.seq, one.hash];
    const relay = new TestParty("relay", env, [], new MemoryLogStore(), told);
    const a = new TestParty("device", env, [one.replica], new MemoryLogStore(), told);
    const b = new TestParty("device", env, [two.replica], new MemoryLogStore(), told);
    for (const party of [relay, a, b]) await ownAppend(party, common);
    a.connect(relay);
    b.connect(relay, 5);
    await settle();
    await settle();
    // Both write concurrently, so that neither has seen the other's entry.
    const [ours, theirs] = [await one.write(1), await two.write(1)];
    await Promise.all([ownAppend(a, ours), ownAppend(b, theirs)]);
    await settle();
    for (const session of relay.exchange.sessions) session.connection.tick();
    await settle();
    for (const [party, author] of [
      [a, one],
      [b, two],
    ] as const) {
      const held = relay.exchange.holdings.head(author.replica)?.hash;
      const isOurs = held !== undefined && equalBytes(held, author.hash);
      expect(party.stored.some(([, seq]) => seq === 3)).toBe(isOurs);
    }
    await ownAppend(a, await one.write(1));
    await ownAppend(b, await two.write(1));
    await settle();
    expect(relay.forks).toContain(one.replica);
    expect([...a.endings, ...b.endings, ...relay.endings]).toEqual([]);
  });

  it("acknowledge an entry to every sender without reading it back from the store", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const relay = new TestParty("relay", env);
    const [one, two] = [
      new TestParty("device", env, [ana.replica]),
      new TestParty("device", env, [ana.replica]),
    ];
    let reads = 0;
    const { store } = relay;
    const [append, read] = [store.append.bind(store), store.read.bind(store)];
    // A disk that is slower than two tabs of one device.
    store.append = async (...args) => {
      for (let turn = 0; turn < 10; turn++) await new Promise((done) => setImmediate(done));
      return append(...args);
    };
    store.read = (...args) => {
      reads++;
      return read(...args);
    };
    one.connect(relay);
    two.connect(relay);
    await settle();
    const batch = await ana.write(1);
    await Promise.all([ownAppend(one, batch), ownAppend(two, batch)]);
    await settle();
    for (const session of relay.exchange.sessions) session.connection.tick();
    await settle();
    for (const party of [one, two]) expect(party.stored).toEqual([[ana.replica, 1]]);
    expect(reads).toBe(0);
  });

  it("resend entries that a device's disk lost, while others keep writing", async () => {
    const env = newEnv();
    const [ana, ben] = [await Author.make(), await Author.make()];
    const relay = new TestParty("relay", env);
    const b = new TestParty("device", env);
    await ownAppend(relay, await ben.write(1));
    b.connect(relay);
    await settle();
    const { store } = b;
    const append = store.append.bind(store);
    store.append = () => Promise.reject(new Error("no room"));
    await ownAppend(relay, await ana.write(1));
    await settle();
    expect(b.failures).toHaveLength(1);
    store.append = append;
    for (let turn = 0; turn < 10; turn++) {
      env.advance(5_000);
      await ownAppend(relay, await ben.write(1));
      b.exchange.compare();
      for (const connection of [b.session?.connection, relay.session?.connection])
        connection?.tick();
      await settle();
    }
    expect(b.exchange.holdings.to(ana.replica)).toBe(1);
  });

  it("deliver entries that the relay failed to read at first, while others keep writing", async () => {
    const env = newEnv();
    const [ana, ben] = [await Author.make(), await Author.make()];
    const relay = new TestParty("relay", env);
    const b = new TestParty("device", env);
    await ownAppend(relay, await ana.write(1));
    await ownAppend(relay, await ben.write(1));
    const { store } = relay;
    const read = store.read.bind(store);
    store.read = () => Promise.reject(new Error("busy"));
    b.connect(relay);
    await settle();
    store.read = read;
    for (let turn = 0; turn < 4; turn++) {
      env.advance(5_000);
      await ownAppend(relay, await ben.write(1));
      for (const connection of [b.session?.connection, relay.session?.connection])
        connection?.tick();
      await settle();
    }
    expect(b.exchange.holdings.to(ana.replica)).toBe(1);
    expect(b.exchange.holdings.to(ben.replica)).toBe(5);
  });

  it("keep syncing when a device acknowledges an entry that the relay forwarded but failed to store", async () => {
    const env = newEnv();
    const [ana, ben] = [await Author.make(), await Author.make()];
    const relay = new TestParty("relay", env);
    const a = new TestParty("device", env, [ana.replica]);
    const b = new TestParty("device", env, [ben.replica]);
    a.connect(relay);
    b.connect(relay);
    await settle();

    const keep = relay.store.append.bind(relay.store);
    relay.store.append = () => Promise.reject(new Error("the disk refuses"));
    const slow = Promise.withResolvers<void>();
    const keepSlowly = b.store.append.bind(b.store);
    b.store.append = async (space, batches) => {
      await slow.promise;
      return keepSlowly(space, batches);
    };
    await ownAppend(a, await ana.write(1));
    await settle();
    relay.store.append = keep;
    expect(relay.failures).toHaveLength(1);
    // They compare, and the relay learns that the entry it forwarded is not stored there yet.
    const own = await ben.write(1);
    await keepSlowly(tag, [own]);
    const { replica, publicKey } = own;
    b.exchange.ownHeld({ replica, publicKey, from: 1, to: 1, hash: ben.hash });
    b.exchange.compare();
    await settle();
    slow.resolve();
    await settle();
    env.advance(2_000);
    b.session?.connection.tick();
    await settle();
    expect([...relay.endings, ...b.endings]).toEqual([]);
    expect(b.exchange.holdings.to(ana.replica)).toBe(1);
  });

  it.each([
    [protocolVersion - 1, "remote"],
    [protocolVersion + 1, "local"],
  ])("refuse a device of protocol version %i, and try it again later", (version, outdated) => {
    const env = newEnv();
    const host = new TestParty("device", env);
    const wire = { send: () => {}, close: () => {} };
    const shared = { party: "device", durable: true } as const;
    new Connection({ env, wire, host, initiator: false, ...shared }).receive(
      encodeFrame({ type: "greet", version, nonce: random.bytes(16), capabilities: 0, ...shared }),
    );
    expect(host.endings).toMatchObject([{ code: codes.noCommonVersion, outdated }]);
    expect(host.endings[0]?.retryAfterMs).toBeGreaterThan(0);
  });

  it("answer an unexpected frame, a malformed one and an unauthenticated flood with error codes", async () => {
    const env = newEnv();
    const outcome = async (feed: (connection: Connection) => void): Promise<number | undefined> => {
      const relay = new TestParty("relay", env);
      const connection = new Connection({
        env,
        wire: { send: () => {}, close: () => {} },
        host: relay,
        party: "relay",
        initiator: false,
        durable: true,
      });
      feed(connection);
      await settle();
      return relay.endings[0]?.code;
    };
    const greet = encodeFrame({
      type: "greet",
      version: protocolVersion,
      party: "device",
      durable: true,
      nonce: random.bytes(16),
      capabilities: 0,
    });
    const newer = encodeFrame({
      type: "greet",
      version: 9,
      party: "device",
      durable: true,
      nonce: random.bytes(16),
      capabilities: 0,
    });
    expect(await outcome((to) => to.receive(encodeFrame({ type: "ping", token: 1 })))).toBe(
      codes.outOfTurn,
    );
    expect(await outcome((to) => to.receive(new Uint8Array([255, 1, 2])))).toBe(codes.malformed);
    expect(await outcome((to) => to.receive(greet.subarray(0, 5)))).toBe(codes.malformed);
    expect(await outcome((to) => to.receive(concatBytes(greet, new Uint8Array(1))))).toBe(
      codes.malformed,
    );
    expect(await outcome((to) => to.receive(newer))).toBe(codes.noCommonVersion);
    expect(await outcome((to) => to.receive(new Uint8Array(300_000)))).toBe(codes.tooLarge);
    expect(
      await outcome((to) => {
        to.receive(greet);
        for (let count = 0; count < 5_000; count++)
          to.receive(encodeFrame({ type: "ping", token: 1 }));
      }),
    ).toBe(codes.unproven);
    expect(
      await outcome((to) => {
        to.receive(greet);
        env.advance(6_000);
        to.tick();
      }),
    ).toBe(codes.deadline);
  });
});

describe("registers (a device's latest signed values)", () => {
  const [registerType, pongType] = [0x18, 0x07];

  it("are held until a slow client has read earlier ones, and then sent in their newest version", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const relay = new TestParty("relay", env);
    const device = new TestParty("device", env);
    for (let index = 0; index < 30; index++) {
      relay.exchange.ownRegister(await register(ana, index, 1, 60_000));
    }
    let sent = 0;
    relay.tap = (frame) => {
      if (frame[0] === registerType) sent++;
      return true;
    };
    const held: Uint8Array[] = [];
    device.tap = (frame) => {
      if (frame[0] === pongType) held.push(frame);
      return frame[0] !== pongType;
    };
    const { ours } = device.connect(relay);
    await settle();
    expect(sent).toBe(5);
    const newer = await register(ana, 29, 2, 100);
    relay.exchange.ownRegister(newer);
    await settle();
    expect(sent).toBe(5);
    device.tap = () => true;
    for (const pong of held) ours.sendEncoded(pong);
    await settle();
    expect(sent).toBe(30);
    expect(device.exchange.holdings.registerCount).toBe(30);
    expect(device.exchange.holdings.register(ana.replica, newer.name)?.number).toBe(2);
    expect([...device.endings, ...relay.endings]).toEqual([]);
  });

  it("are no longer queued once their session has ended", async () => {
    const env = newEnv();
    const ana = await Author.make();
    const relay = new TestParty("relay", env);
    const device = new TestParty("device", env);
    for (let index = 0; index < 30; index++) {
      relay.exchange.ownRegister(await register(ana, index, 1, 60_000));
    }
    device.tap = (frame) => frame[0] !== pongType;
    const { theirs } = device.connect(relay);
    await settle();
    expect(theirs.probes).toBe(1);
    device.session?.leave(codes.closed, 0, "");
    await settle();
    expect(theirs.ended).toBe(false);
    expect(theirs.probes).toBe(0);
  });
});
