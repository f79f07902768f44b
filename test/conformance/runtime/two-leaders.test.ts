/** How a new leader tab handles the state that a frozen leader left in their shared database. */
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Segment } from "@skein/shared/device/log-segments.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { Lock } from "@skein/shared/device/writer.ts";
import type { Env } from "@skein/shared/env.ts";
import { documentId } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";

let nowMs = 1_000;
const env: Env = {
  clock: { now: () => nowMs },
  random: {
    bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
    fraction: () => Math.random(),
  },
};
const suite = toySuite(env.random);
const channel = documentId(new Uint8Array(8).fill(1));
const topics = [{ kind: "clock" }, { kind: "read", document: channel }] as const;
const alone: Lock = (body) => body();
const patience = { timeout: 10_000 };

let space: NewSpace;
let pair: SigningPair;
let disk: MemoryDisk;

beforeEach(async () => {
  space = await newSpace(suite, env.random);
  pair = await suite.newSigningPair();
  disk = new MemoryDisk(deviceStores);
});

function tabOf(owner: SigningPair, on: MemoryDisk): Tab {
  return new Tab({
    env,
    suite,
    kv: on.open(),
    space,
    pair: owner,
    lock: alone,
    onBug: (error) => {
      throw error;
    },
  });
}

/** Another device's delivery clock. */
async function clockOf(other: Tab, vector: VersionVector): Promise<StoredRegister> {
  const registerStore = new OwnRegisterStore(env, other.encryptor);
  registerStore.clockMoved(vector);
  const [register] = await registerStore.takeDue();
  if (register === undefined) throw new Error("a clock that moved is due");
  return register;
}

describe("a new leader tab", () => {
  it("applies an incoming delivery receipt even if the previous leader tab has already stored it", async () => {
    const old = tabOf(pair, disk);
    await old.lead(topics);
    const leader = tabOf(pair, disk);
    const replica = await leader.lead(topics);
    const other = tabOf(await suite.newSigningPair(), new MemoryDisk(deviceStores));
    const register = await clockOf(other, new Map([[leader.replicaId, 3]]));
    await old.store.putRegisters(space.tag, [register]);

    const nobody = {} as Session;
    replica.exchange.onRegister(nobody, register.publicKey, register.bytes);
    await vi.waitFor(() => {
      expect(leader.board.clock(other.replicaId).get(leader.replicaId)).toBe(3);
    }, patience);
    expect(replica.exchange.holdings.register(other.replicaId, register.name)?.number).toBe(1);
  });

  it("publishes the device's read position, and the previous leader tab cannot overwrite it", async () => {
    const old = tabOf(pair, disk);
    await old.lead(topics);
    const leader = tabOf(pair, disk);
    const replica = await leader.lead(topics);
    const author = leader.replicaId;
    leader.registerStore?.markRead(topics[1], new Map([[author, 2]]));
    replica.tick();
    // With the same version number, either value might win.
    for (const seq of [1, 3, 4, 5])
      old.registerStore?.markRead(topics[1], new Map([[author, seq]]));
    old.replica?.tick();
    await vi.waitFor(() => expect(old.deposed).toBe(true), patience);
    await vi.waitFor(async () => {
      expect(await published(leader)).toEqual({ number: 1, mark: 2 });
    }, patience);
  });

  it("publishes the user's read position even if its version number was already used before a restore from backup", async () => {
    const leader = tabOf(pair, disk);
    const replica = await leader.lead(topics);
    const author = leader.replicaId;
    // As a relay has it, from before the profile was restored from a copy.
    const before = new OwnRegisterStore(env, leader.encryptor);
    // Either of two values with one version number may be the newer.
    for (const seq of [1, 3, 5, 7, 9, 11]) {
      before.markRead(topics[1], new Map([[author, seq]]));
      nowMs += 1_000;
      const [register] = await before.takeDue();
      if (register === undefined) throw new Error("a mark that moved is due");
      await leader.store.putRegisters(space.tag, [register]);
      leader.registerStore?.markRead(topics[1], new Map([[author, seq + 1]]));
      await vi.waitFor(async () => {
        nowMs += 1_000;
        replica.tick();
        expect(await published(leader)).toMatchObject({ mark: seq + 1 });
      }, patience);
      for (const each of await leader.store.registers(space.tag)) await before.takeBack(each);
    }
  });
});

/** The device's own read mark as stored on disk. */
async function published(tab: Tab): Promise<{ number: number; mark: number | undefined }> {
  const name = await tab.keyring.registerName(`read/${channel}`);
  const held = await tab.store.registers(space.tag);
  const register = held.find((each) => each.replica === tab.replicaId && each.name === name);
  const reader = tabOf(await suite.newSigningPair(), new MemoryDisk(deviceStores));
  await reader.board.know(topics);
  if (register !== undefined) await reader.board.take(register);
  const mark = reader.board.readMark(channel, tab.replicaId).get(tab.replicaId);
  return { number: register?.number ?? 0, mark };
}

describe("a profile name whose version number is already used", () => {
  it("is published again with a higher version", async () => {
    const one = new OwnRegisterStore(env, tabOf(pair, disk).encryptor);
    const two = new OwnRegisterStore(env, tabOf(pair, disk).encryptor);
    one.setProfile("Ana");
    two.setProfile("Ana B");
    const [theirs] = await one.takeDue();
    await two.takeDue();
    nowMs += 1_000;
    expect(await two.takeDue()).toEqual([]);
    if (theirs === undefined) throw new Error("a name that was set is due");
    await two.takeBack(theirs);
    const [again] = await two.takeDue();
    expect(again?.number).toBe(2);
  });
});

describe("a leader tab", () => {
  it("finds entries that a crashed tab wrote but never announced", async () => {
    const leader = tabOf(pair, disk);
    const replica = await leader.lead(topics);
    const dying = tabOf(pair, disk);
    await dying.writer.append(channel, () => []);
    replica.tick();
    await dying.store.heads(space.tag);
    expect(replica.exchange.holdings.to(leader.replicaId)).toBe(0);

    nowMs = replica.wakeAtMs();
    replica.tick();
    await vi.waitFor(() => {
      expect(replica.exchange.holdings.to(leader.replicaId)).toBe(1);
      expect(replica.applied.vector.get(leader.replicaId)).toBe(1);
    }, patience);
  });

  it("applies entries written after ones that are corrupted on disk", async () => {
    const operation = { kind: 0x30, payload: new Uint8Array(3) };
    const before = tabOf(pair, disk);
    const replica = await before.lead(topics);
    for (let each = 0; each < 3; each++) await before.writer.append(channel, () => [operation]);
    await vi.waitFor(() => {
      expect(replica.applied.vector.get(before.replicaId)).toBe(3);
    }, patience);
    before.close();
    await disk.open().write([stores.segments], "strict", async (tx) => {
      const key = [space.tag, before.replicaId, 1];
      const segment = (await tx.get(stores.segments, key)) as Segment;
      tx.put(stores.segments, key, { ...segment, bytes: segment.bytes.map((byte) => byte ^ 1) });
    });
    const leader = tabOf(pair, disk);
    await leader.lead(topics);
    for (let each = 0; each < 2; each++) await leader.writer.append(channel, () => [operation]);
    await vi.waitFor(() => {
      expect(leader.applied.map(({ seq }) => seq)).toEqual([4, 5]);
    }, patience);
  });
});
