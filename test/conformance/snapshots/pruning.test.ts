/**
 * An owner's prune command at a relay with a store: who may send it, when it runs, and who is
 * notified. The SQLite store runs in a worker thread.
 *
 * @module-tag real-time
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import {
  bodyDropLabel,
  type BodyDropStatement,
  bodyDropStatement,
  encodeBodyDrop,
} from "@skein/shared/log/body-drop.ts";
import {
  bodyRestoreLabel,
  bodyRestoreStatement,
  encodeBodyRestore,
} from "@skein/shared/log/body-restore.ts";
import { labels } from "@skein/shared/log/chain.ts";
import { branchIdOf } from "@skein/shared/log/branch.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { Exchange } from "@skein/shared/sync/exchange.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { decodePublication } from "../../../server/src/bus/publication.ts";
import { Relay } from "../../../server/src/sync/relay.ts";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import { SqliteStore } from "../../../server/src/store/sqlite/store.ts";
import { noBounds, type RelayStore } from "../../../server/src/store/store.ts";
import { DeviceWorld, retentionMs, type TestDevice } from "../../support/device-world.ts";

const folders: string[] = [];
const stores: RelayStore[] = [];
afterEach(async () => {
  for (const store of stores.splice(0)) await store.close();
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

async function sqlite(): Promise<RelayStore> {
  const folder = mkdtempSync(join(tmpdir(), "skein-"));
  folders.push(folder);
  const died = (error: unknown): never => {
    throw error;
  };
  const store = await SqliteStore.open({
    folder,
    bounds: noBounds,
    onDied: died,
    onBlobsLost: died,
  });
  if (!(store instanceof SqliteStore)) throw store;
  return store;
}

describe.each([
  ["memory", async () => new MemoryRelayStore()],
  ["SQLite", sqlite],
] as const)("a command to delete log history, at a relay with a store in %s,", (_, open) => {
  async function begin() {
    const store = await open();
    stores.push(store);
    const world = await DeviceWorld.begin();
    const { tag, seeds } = world.space;
    const relay = world.relay(store);
    const author = await world.device();
    await author.connect(relay);
    await author.post("one", "two", "three");
    const base = await author.base();
    await author.post("four");
    await expect.poll(() => author.tab.sentTo).toBe(4);
    const send = (command: Uint8Array) => author.link?.request(tag, { type: "command", command });
    const froms = async () => (await store.heads(tag)).map(({ from }) => from);
    return { store, world, seeds, relay, author, base, send, froms };
  }

  const heldOf = (device: TestDevice, author: TestDevice): number =>
    device.replica.exchange.holdings.to(author.tab.replicaId);

  it("runs only after the retention period", async () => {
    const { world, relay, author, base, send, froms } = await begin();
    expect(await send(await world.command(1, [base]))).toEqual({ kind: "done" });
    world.nowMs += retentionMs - 1;
    expect(await relay.carryOutCommands(10)).toBe(0);
    expect(await froms()).toEqual([1]);
    world.nowMs += 1;
    expect(await relay.carryOutCommands(10)).toBe(1);
    expect(await relay.carryOutCommands(10)).toBe(0);
    expect(await froms()).toEqual([4]);
    // The author keeps writing, and a new member is told where the log starts.
    await author.post("five");
    await expect.poll(() => author.tab.sentTo).toBe(5);
    const newcomer = await world.device();
    await newcomer.connect(relay);
    await expect.poll(() => newcomer.session.missing).toBe(5);
    expect(heldOf(newcomer, author)).toBe(0);
    expect(author.session.equal).toBe(true);
    expect(world.bugs).toEqual([]);
  });

  it("erases entry bodies immediately if their author or an owner signed it", async () => {
    const { world, store, seeds, author, send } = await begin();
    const { suite, space } = world;
    const { tag } = space;
    const log = author.tab.replicaId;
    const hashes = await store.hashes(tag, log, 1, 4);
    const entries = [1, 3, 4].flatMap((seq) => {
      const hash = hashes[seq - 1];
      return hash === undefined ? [] : { seq, hash };
    });
    const command = async (
      { secret }: Pick<SigningPair, "secret">,
      change: Partial<BodyDropStatement> = {},
    ) => {
      const given = { suite: suite.id, space: tag, log, by: "author", dueMs: 0, entries } as const;
      const statement: BodyDropStatement = { ...given, ...change };
      const signature = await suite.sign(secret, bodyDropLabel, bodyDropStatement(statement));
      return encodeBodyDrop({ ...statement, signature });
    };
    const kinds = async () =>
      (await store.read(tag, log, 1, 1_000_000))?.entries.map(({ body }) => body.kind);
    const [admin, write] = await Promise.all(
      [seeds.admin, seeds.write].map((seed) => suite.signingPairFromSeed(seed)),
    );
    const own = author.tab.encryptor;
    if (admin === undefined || write === undefined) throw new Error("two pairs were made");
    const elsewhere = (await newSpace(suite, world.env.random)).tag;
    for (const bytes of [
      await command(write),
      await command(admin),
      await command(own, { by: "owner" }),
      await command(own, { space: elsewhere }),
      // The sender's clock is ahead.
      await command(own, { dueMs: world.nowMs + 2 * 86_400_000 }),
      (await command(own)).subarray(0, -1),
      await command(admin, { by: "author, when due" }),
      // The relay does not have this entry yet.
      await command(own, {
        by: "author, when due",
        entries: [{ seq: 5, hash: new Uint8Array(32) }],
      }),
    ]) {
      expect((await send(bytes))?.kind).toBe("refused");
    }
    // A scheduled erasure waits for a day, even if its time has passed.
    expect(await send(await command(own, { by: "author, when due" }))).toEqual({ kind: "done" });
    expect(await store.eraseExpired(world.nowMs + 23 * 3_600_000, 9)).toBe(0);
    expect(await kinds()).toEqual(["encrypted", "encrypted", "encrypted", "encrypted"]);
    expect(await send(await command(own, { entries: entries.slice(0, 1) }))).toEqual({
      kind: "done",
    });
    expect(await kinds()).toEqual(["erased", "encrypted", "encrypted", "encrypted"]);
    expect(await send(await command(admin, { by: "owner" }))).toEqual({ kind: "done" });
    expect(await kinds()).toEqual(["erased", "encrypted", "erased", "erased"]);
    // The relay processes one command at a time from each sender.
    const again = await command(own);
    const both = await Promise.all([send(again), send(again)]);
    expect(both.map((answer) => answer?.kind)).toEqual(["done", "refused"]);
    // A command for an unknown log does nothing.
    expect(await send(await command(own, { log: "0f".repeat(16) as ReplicaId }))).toEqual({
      kind: "done",
    });
    expect(world.bugs).toEqual([]);
  });

  it("can put an erased entry's content back only if an owner signed it and the content matches the original", async () => {
    const { world, store, seeds, author, send } = await begin();
    const { suite, space } = world;
    const log = author.tab.replicaId;
    const body = async () => (await store.read(space.tag, log, 1, 1_000_000))!.entries[0]!.body;
    const original = await body();
    if (original.kind !== "encrypted") throw new Error("The entry is already erased.");
    const [hash] = await store.hashes(space.tag, log, 1, 1);
    const bodyHash = suite.hash(labels.body, original.encrypted);
    await store.dropBodies(space.tag, log, [{ seq: 1, hash: hash!, bodyHash }]);
    const restore = async (
      { secret }: Pick<SigningPair, "secret">,
      encrypted = original.encrypted,
    ) => {
      const statement = { suite: suite.id, space: space.tag, log, bodies: [{ seq: 1, encrypted }] };
      const signature = await suite.sign(secret, bodyRestoreLabel, bodyRestoreStatement(statement));
      const answer = await send(encodeBodyRestore({ ...statement, signature }));
      return [answer?.kind, (await body()).kind];
    };
    const admin = await suite.signingPairFromSeed(seeds.admin);
    for (const key of [author.tab.encryptor, await suite.signingPairFromSeed(seeds.write)])
      expect(await restore(key)).toEqual(["refused", "erased"]);
    expect(await restore(admin, original.encrypted.toReversed())).toEqual(["done", "erased"]);
    await restore(admin);
    expect(await body()).toEqual(original);
  });

  it("is rejected for the maximum sequence number, and does not block later commands", async () => {
    const { world, relay, base, send, froms } = await begin();
    const last = { ...base, seq: Number.MAX_SAFE_INTEGER };
    expect(await send(await world.command(1, [last]))).toMatchObject({ kind: "refused" });
    expect(await send(await world.command(2, [base]))).toEqual({ kind: "done" });
    world.nowMs += retentionMs;
    expect(await relay.carryOutCommands(10)).toBe(1);
    expect(await froms()).toEqual([4]);
    expect(world.bugs).toEqual([]);
  });

  it("requires an owner's signature for this space", async () => {
    const { world, seeds, relay, author, base, send, froms } = await begin();
    const other = await newSpace(world.suite, world.env.random);
    for (const bytes of [
      await world.command(1, [base], { seed: seeds.write }),
      await world.command(1, [base], { space: other.tag }),
      (await world.command(1, [base])).subarray(1),
      new Uint8Array(0),
    ]) {
      expect((await send(bytes))?.kind).toBe("refused");
    }
    world.nowMs += retentionMs;
    await relay.carryOutCommands(10);
    expect(await froms()).toEqual([1]);
    expect(author.link?.connection.ended).toBe(false);
  });

  it("deletes nothing if the stored entry has a different hash", async () => {
    const { world, relay, base, send, froms } = await begin();
    await send(await world.command(1, [{ ...base, hash: new Uint8Array(32).fill(1) }]));
    world.nowMs += retentionMs;
    expect(await relay.carryOutCommands(10)).toBe(1);
    expect(await froms()).toEqual([1]);
  });

  it("for a forked log's branch that the relay does not know deletes no stored entries until the relay learns of the fork", async () => {
    const { store, world, relay, author, send, froms } = await begin();
    const { tag } = world.space;
    const branch = await firstEntryOf(store, world, author);
    const log = { ...(await author.base()), seq: 9, hash: new Uint8Array(32).fill(1) };
    expect(await send(await world.command(1, [{ ...log, branch }]))).toEqual({ kind: "done" });
    expect(await froms()).toEqual([1]);
    world.nowMs += retentionMs;
    await relay.carryOutCommands(10);
    expect((await froms()).toSorted((a, b) => a - b)).toEqual([1, 10]);
    // Once the fork is known, the entries before the branch's pruned start are deleted.
    const into = branchIdOf(world.suite, branch);
    await store.split(tag, { replica: log.replica, branch, into });
    expect(await store.heads(tag)).toMatchObject([{ replica: into, from: 10, to: 9 }]);
    expect(world.bugs).toEqual([]);
  });

  it("deletes nothing if a fork has since moved its target entries to another log", async () => {
    const { store, world, relay, author, base, send } = await begin();
    const { tag } = world.space;
    await send(await world.command(1, [base]));
    const branch = await firstEntryOf(store, world, author);
    const into = branchIdOf(world.suite, branch);
    await store.split(tag, { replica: base.replica, branch, into });
    const before = await store.heads(tag);
    world.nowMs += retentionMs;
    expect(await relay.carryOutCommands(10)).toBe(1);
    expect(await store.heads(tag)).toEqual(before);
    expect(world.bugs).toEqual([]);
  });

  it("is not postponed by a newer command that arrives before it runs", async () => {
    const { world, relay, author, base, send, froms } = await begin();
    await send(await world.command(1, [base]));
    world.nowMs += retentionMs / 2;
    const later = await author.base();
    await send(await world.command(2, [later]));
    world.nowMs += retentionMs / 2;
    await relay.carryOutCommands(10);
    expect(await froms()).toEqual([4]);
    // A resent command's delay starts then. The older command never applies again.
    await send(await world.command(2, [later]));
    await send(await world.command(1, [base]));
    world.nowMs += retentionMs;
    await relay.carryOutCommands(10);
    expect(await froms()).toEqual([5]);
  });

  it("makes an empty relay record where pruned logs start, but deletes no stored entries before the retention period ends", async () => {
    const { world, base } = await begin();
    const empty = await open();
    stores.push(empty);
    const owner = await world.device();
    await owner.connect(world.relay(empty));
    await owner.post("here");
    await expect.poll(() => owner.tab.sentTo).toBe(1);
    const own = await owner.base();
    const { tag } = world.space;
    await owner.link?.request(tag, {
      type: "command",
      command: await world.command(1, [base, own]),
    });
    const heads = new Map((await empty.heads(tag)).map((head) => [head.replica, head]));
    expect(heads.get(base.replica)).toMatchObject({ from: 4, to: 3 });
    // Stored entries remain for the retention period.
    expect(heads.get(own.replica)).toMatchObject({ from: 1, to: 1 });
  });

  it("reaches other relays on the same store", async () => {
    const { store, world, relay, author, base, send } = await begin();
    const elsewhere = world.relay(store);
    const away = await world.device();
    await away.connect(elsewhere);
    await expect.poll(() => heldOf(away, author)).toBe(4);
    await send(await world.command(1, [base]));
    world.nowMs += retentionMs;
    await relay.carryOutCommands(10);
    const newcomer = await world.device();
    await newcomer.connect(elsewhere);
    await expect.poll(() => newcomer.session.missing).toBe(4);
    expect(heldOf(newcomer, author)).toBe(0);
  });

  /** The author's first entry, described as the start of a possible branch. */
  async function firstEntryOf(store: RelayStore, world: DeviceWorld, author: TestDevice) {
    const signer = author.tab.replicaId;
    const [hash] = await store.hashes(world.space.tag, signer, 1, 1);
    if (hash === undefined) throw new Error("the author has written");
    return { signer, seq: 1, hash };
  }

  /** Logs with no stored entries, for a command to list. */
  const unheld = (world: DeviceWorld, count: number, seed = 0) =>
    Array.from({ length: count }, (_, index) => {
      const publicKey = new Uint8Array(32).fill(0xab);
      new DataView(publicKey.buffer).setUint32(0, seed + index);
      const replica = replicaIdOf(world.suite, publicKey);
      return { replica, publicKey, seq: 3, hash: new Uint8Array(32).fill(7) };
    });

  it("is retried after a failure, and does not block other spaces", async () => {
    const { store, world, base, send, froms } = await begin();
    const explained: string[] = [];
    const relay = new Relay({
      env: world.env,
      suite: world.suite,
      store,
      bus: world.hub.connect(),
      explain: (error) => {
        explained.push(String(error));
        return { code: codes.unavailable, retryAfterMs: 0, detail: "" };
      },
      onEnded: () => {},
      onBug: (error) => world.bugs.push(error),
    });
    const other = await newSpace(world.suite, world.env.random);
    const dueMs = world.nowMs + retentionMs - 1;
    const bytes = await world.command(1, [base], { space: other.tag });
    await store.putCommand(other.tag, { number: 1, bytes, dueMs });
    await send(await world.command(1, [base]));
    world.nowMs += retentionMs;
    const really = store.begin.bind(store);
    const damaged = vi.spyOn(store, "begin").mockImplementation(async (space, bases) => {
      if (space === other.tag) throw new Error("the file is damaged");
      return really(space, bases);
    });
    // One at a time, as the sweeper asks for them.
    expect(await relay.carryOutCommands(1)).toBe(1);
    expect(await froms()).toEqual([1]);
    expect(await relay.carryOutCommands(1)).toBe(1);
    expect(await froms()).toEqual([4]);
    expect(await relay.carryOutCommands(1)).toBe(0);
    expect(explained).toEqual(["Error: the file is damaged"]);
    damaged.mockRestore();
    expect(await relay.carryOutCommands(1)).toBe(1);
    expect(await relay.carryOutCommands(1)).toBe(0);
    expect((await store.heads(other.tag)).map(({ from }) => from)).toEqual([4]);
    expect(world.bugs).toEqual([]);
  });

  it("is announced to other relays in one message and triggers one resync on each, however many logs it covers", async () => {
    const { store, world, relay, author, base, send } = await begin();
    const second = await world.device();
    await second.connect(relay);
    await second.post("a", "b");
    await expect.poll(() => second.tab.sentTo).toBe(2);
    const elsewhere = world.relay(store);
    const away = await world.device();
    await away.connect(elsewhere);
    await expect.poll(() => heldOf(away, author)).toBe(4);
    // Registers are published too, after a delay.
    const heard: number[] = [];
    const listen = (message: Uint8Array): void => {
      const publication = decodePublication(world.space.tag, message);
      if (isMalformed(publication)) throw publication;
      if (publication.kind === "began") heard.push(publication.heads.length);
    };
    world.hub.connect().subscribe(world.space.tag, listen, () => {});
    // Two relays with one room each. Devices start no new comparison.
    const compared = vi.spyOn(Exchange.prototype, "compare");
    const bases = [base, await second.base()];
    await send(await world.command(1, [...bases, ...unheld(world, 3)]));
    await world.settle();
    expect(heard).toEqual([3]);
    expect(compared).toHaveBeenCalledTimes(2);
    world.nowMs += retentionMs;
    await relay.carryOutCommands(1);
    await world.settle();
    expect(heard).toEqual([3, 2]);
    expect(compared).toHaveBeenCalledTimes(4);
    compared.mockRestore();
  });

  it("is ignored if its number was already used, and is idempotent", async () => {
    const { store, world, relay, base, send, froms } = await begin();
    const [one, two] = [unheld(world, 1), unheld(world, 1, 1)];
    const command = await world.command(2, [base, ...one]);
    const { tag } = world.space;
    const logs = async () => (await store.heads(tag)).map(({ replica }) => replica).toSorted();
    const replicas = [base.replica, ...one.map(({ replica }) => replica)].toSorted();
    expect(await send(command)).toEqual({ kind: "done" });
    expect(await logs()).toEqual(replicas);
    const others = [await world.command(2, [base, ...two]), await world.command(1, two)];
    for (const other of others) expect(await send(other)).toEqual({ kind: "done" });
    expect(await send(command)).toEqual({ kind: "done" });
    expect(await logs()).toEqual(replicas);
    world.nowMs += retentionMs;
    expect(await relay.carryOutCommands(1)).toBe(1);
    for (const other of [...others, command]) await send(other);
    world.nowMs += retentionMs;
    expect(await relay.carryOutCommands(1)).toBe(0);
    expect(await logs()).toEqual(replicas);
    expect(await froms()).toEqual([4, 4]);
  });

  it("creates no empty logs beyond the space's log limit", async () => {
    const { store, world, relay, author, base, send, froms } = await begin();
    const { tag } = world.space;
    const { logsEverMax } = limits;
    Object.assign(limits, { logsEverMax: 30 });
    onTestFinished(() => void Object.assign(limits, { logsEverMax }));
    // Two fewer logs than the space allows besides the author's.
    await store.begin(tag, unheld(world, limits.logsEverMax - 3));
    const more = unheld(world, 5, limits.logsEverMax);
    expect(await send(await world.command(1, [...more, base]))).toEqual({ kind: "done" });
    expect(await froms()).toHaveLength(limits.logsEverMax);
    world.nowMs += retentionMs;
    expect(await relay.carryOutCommands(1)).toBe(1);
    // The stored log starts where the command says, and no further logs are created.
    const heads = await store.heads(tag);
    expect(heads).toHaveLength(limits.logsEverMax);
    expect(heads.find(({ replica }) => replica === base.replica)?.from).toBe(4);
    await author.post("five");
    await expect.poll(() => author.tab.sentTo).toBe(5);
    expect(world.bugs).toEqual([]);
  });
});
