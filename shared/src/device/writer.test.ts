import { describe, expect, it } from "vitest";
import { Keyring } from "../crypto/keyring.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import { documentId, type ReplicaId, spaceTag } from "../id/id.ts";
import { dependenciesMax } from "../log/plain.ts";
import { zeroHash } from "../log/chain.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import { appStore } from "../read-models/device-store.ts";
import type { Kv } from "./kv.ts";
import type { Segment } from "./log-segments.ts";
import { MemoryDisk } from "./memory-kv.ts";
import { decryptHeld } from "./decrypt-held.ts";
import type { AppliedState } from "./store.ts";
import { deviceStores, stores } from "./stores.ts";
import { Writer, type WriterOptions, type WrittenEntry } from "./writer.ts";
import { ProjectingStore } from "./projecting-store.ts";

const space = spaceTag(new Uint8Array(16).fill(1));
const document = documentId(new Uint8Array(8).fill(2));
const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => 0.5,
};

async function newWriter(
  onTrouble: (error: unknown) => void,
  clock = { now: () => 1_000 },
  kv: Kv = new MemoryDisk(deviceStores).open(),
  more: Partial<WriterOptions> = {},
): Promise<Writer> {
  const suite = nobleSuite(random);
  const pair = await suite.newSigningPair();
  return new Writer({
    env: { clock, random },
    encryptor: {
      keyring: new Keyring(suite, space, random.bytes(32)),
      space,
      replica: replicaIdOf(suite, pair.publicKey),
      ...pair,
    },
    store: appStore(kv, suite),
    lock: (body) => body(),
    onAppended: () => {},
    onTrouble,
    ...more,
  });
}

describe("a log writer", () => {
  it("appends in order, and returns each operation's position", async () => {
    const writer = await newWriter(() => {});
    const operation = { kind: 0x30, payload: new Uint8Array(3) };
    const written = await Promise.all(
      [1, 2, 3].map(() => writer.append(document, () => [operation])),
    );
    expect(written.map(({ head }) => head.to)).toEqual([1, 2, 3]);
    // The first entry starts the session and records the time.
    expect(written.map(({ index }) => index)).toEqual([1, 0, 0]);
    expect(writer.pending).toBe(0);
  });

  it.each([true, false])(
    "appends once when a transaction is run again (committed before: %s)",
    async (isCommitted) => {
      const disk = new MemoryDisk(deviceStores).open();
      let isLost = true;
      const writer = await newWriter(() => {}, undefined, {
        read: (scope, body) => disk.read(scope, body),
        close: () => disk.close(),
        async write(scope, durability, body) {
          if (isLost)
            await disk
              .write(scope, durability, async (tx) => {
                await body(tx);
                if (!isCommitted) throw new Error("aborted");
              })
              .catch(() => {});
          isLost = false;
          return disk.write(scope, durability, body);
        },
      });
      const append = () =>
        writer.append(document, () => [{ kind: 0x30, payload: new Uint8Array(3) }]);
      expect([(await append()).head.to, (await append()).head.to]).toEqual([1, 2]);
    },
  );

  it("gives a new entry a later Lamport time than entries that are displayed but not yet applied", async () => {
    const writer = await newWriter(() => {}, undefined, undefined, { lamportSeen: () => 40 });
    const { lamport } = await writer.append(document, () => [
      { kind: 0x30, payload: new Uint8Array(3) },
    ]);
    expect(lamport).toBe(41);
  });

  it("fails only the caller whose operations could not be built", async () => {
    const troubles: unknown[] = [];
    const writer = await newWriter((error) => troubles.push(error));
    const mistake = new Error("no such peer");
    const broken = writer.append(document, () => {
      throw mistake;
    });
    const next = writer.append(document, () => [{ kind: 0x30, payload: new Uint8Array(3) }]);
    await expect(broken).rejects.toBe(mistake);
    expect((await next).head.to).toBe(1);
    expect((await next).index).toBe(1);
    expect(troubles.filter((error) => error !== undefined)).toEqual([]);
  });

  it("rejects operations that are too large for an entry", async () => {
    const troubles: unknown[] = [];
    const writer = await newWriter((error) => troubles.push(error));
    const append = (...sizes: number[]) =>
      writer.append(document, () =>
        sizes.map((size) => ({ kind: 0x30, payload: new Uint8Array(size) })),
      );
    const first = append(3);
    const unfit = [append(), append(70_000), append(...Array<number>(300).fill(1))];
    const last = append(3);
    for (const each of unfit) await expect(each).rejects.toBeInstanceOf(RangeError);
    expect([(await first).head.to, (await last).head.to]).toEqual([1, 2]);
    expect(troubles).toEqual([]);
  });

  it("adds a timestamp to the next entry if the write that should have carried it failed", async () => {
    let now = 1_000;
    const writer = await newWriter(() => {}, { now: () => now });
    const operation = { kind: 0x30, payload: new Uint8Array(3) };
    expect((await writer.append(document, () => [operation])).index).toBe(1);
    now += 3_600_000;
    const broken = writer.append(document, () => {
      throw new Error("no such peer");
    });
    await expect(broken).rejects.toThrow("no such peer");
    expect((await writer.append(document, () => [operation])).index).toBe(1);
    expect((await writer.append(document, () => [operation])).index).toBe(0);
  });

  it("writes a cancellable entry's causal dependencies in a separate entry, except at the start of the log", async () => {
    const suite = nobleSuite(random);
    const pair = await suite.newSigningPair();
    const kv = new MemoryDisk(deviceStores).open();
    const bens = replicaIdOf(suite, (await suite.newSigningPair()).publicKey);
    const others = await Promise.all(
      Array.from({ length: dependenciesMax }, async () =>
        replicaIdOf(suite, (await suite.newSigningPair()).publicKey),
      ),
    );
    const heard = (seq: number) =>
      kv.write([stores.applied], "relaxed", async (tx) => {
        const frontier = [
          { replica: bens, seq },
          ...others.map((replica) => ({ replica, seq: 1 })),
        ];
        const vector = new Map(frontier.map((head) => [head.replica, head.seq]));
        tx.put(stores.applied, space, { version: seq, vector, frontier, lamport: seq });
      });
    const writer = new Writer({
      env: { clock: { now: () => 1_000 }, random },
      encryptor: {
        keyring: new Keyring(suite, space, random.bytes(32)),
        space,
        replica: replicaIdOf(suite, pair.publicKey),
        ...pair,
      },
      store: appStore(kv, suite),
      lock: (body) => body(),
      mayBeTakenBack: () => true,
      onAppended: () => {},
      onTrouble: () => {},
    });
    const append = () => writer.append(document, () => [{ kind: 0x30, payload: random.bytes(3) }]);
    await heard(1);
    // There are more heads than one entry may list, so the next entry lists the rest.
    expect((await append()).head.to).toBe(1);
    expect((await append()).head.to).toBe(3);
    await heard(2);
    expect((await append()).head.to).toBe(5);
  });

  it("writes a disappearing message's timestamp and causal dependencies in a separate entry", async () => {
    const kv = new MemoryDisk(deviceStores).open();
    const writer = await newWriter(() => {}, { now: () => 1_000 }, kv);
    const operation = { kind: 0x30, payload: new Uint8Array(3) };
    const append = (disappears: boolean) =>
      writer.append(document, () => [operation], { disappears });
    const heard = (seq: number) =>
      kv.write([stores.applied], "relaxed", async (tx) => {
        const frontier = [{ replica: "0b".repeat(16) as ReplicaId, seq }];
        const vector = new Map(frontier.map((head) => [head.replica, head.seq]));
        tx.put(stores.applied, space, { version: seq, vector, frontier, lamport: seq });
      });
    const place = ({ head, index }: WrittenEntry) => [head.to, index];
    expect(place(await append(true))).toEqual([1, 0]);
    await heard(1);
    // A separate entry records the dependencies and the time.
    expect(place(await append(true))).toEqual([3, 0]);
    await heard(2);
    expect(place(await append(false))).toEqual([4, 0]);
  });

  it("on a restored device continues from the Lamport time of the device's last entry, once that entry is downloaded", async () => {
    const suite = nobleSuite(random);
    const pair = await suite.newSigningPair();
    const replica = replicaIdOf(suite, pair.publicKey);
    const keyring = new Keyring(suite, space, random.bytes(32));
    const operation = { kind: 0x30, payload: new Uint8Array(3) };
    const append = (store: ProjectingStore): Promise<WrittenEntry> =>
      new Writer({
        env: { clock: { now: () => 1_000 }, random },
        encryptor: { keyring, space, replica, ...pair },
        store,
        lock: (body) => body(),
        onAppended: () => {},
        onTrouble: () => {},
      }).append(document, () => [operation]);

    const before = new MemoryDisk(deviceStores).open();
    const applied: AppliedState = { version: 1, vector: new Map(), frontier: [], lamport: 40 };
    await before.write([stores.applied], "relaxed", async (tx) => {
      tx.put(stores.applied, space, applied);
    });
    const store = appStore(before, suite);
    const first = await append(store);
    expect(first.lamport).toBe(41);

    const batch = await store.read(space, replica, 1, 1);
    if (batch === undefined) throw new Error("nothing was appended");
    const { publicKey } = pair;
    const hashes = [first.head.hash];
    const verified = { ...batch, publicKey, previous: zeroHash, hashes };
    const restored = appStore(new MemoryDisk(deviceStores).open(), suite);
    await restored.append(space, [verified]);
    const second = await append(restored);
    expect(second.head.to).toBe(2);
    expect(second.lamport).toBe(42);

    // If that entry is corrupted, writing does not wait for its repair.
    const damaged = new MemoryDisk(deviceStores).open();
    await appStore(damaged, suite).append(space, [verified]);
    await damaged.write([stores.segments], "strict", async (tx) => {
      const key = [space, replica, 1];
      const segment = (await tx.get(stores.segments, key)) as Segment;
      tx.put(stores.segments, key, { ...segment, check: new Uint8Array(32) });
    });
    expect((await append(appStore(damaged, suite))).head.to).toBe(2);
  });

  describe("with entries that may share a commit", () => {
    const shares = { shares: true };

    async function two() {
      const suite = nobleSuite(random);
      const pair = await suite.newSigningPair();
      const replica = replicaIdOf(suite, pair.publicKey);
      const keyring = new Keyring(suite, space, random.bytes(32));
      const commits: number[] = [];
      let isBroken = false;
      class Watched extends ProjectingStore {
        override async appendOwn(...given: Parameters<ProjectingStore["appendOwn"]>) {
          if (isBroken) throw new Error("no room");
          commits.push(given[2].length);
          return super.appendOwn(...given);
        }
      }
      const store = new Watched(new MemoryDisk(deviceStores).open(), suite);
      const options = {
        env: { clock: { now: () => 1_000 }, random },
        encryptor: { keyring, space, replica, ...pair },
        store,
        lock: <T>(body: () => Promise<T>) => body(),
        onAppended: () => {},
        onTrouble: () => {},
      };
      const open = async () => {
        const opened = await decryptHeld({ keyring, store }, replica, 1, 1_000_000);
        return opened.map(({ plain }) => plain?.operations.at(-1)?.payload[0]);
      };
      const nonces = async () => {
        const seqs = Array.from({ length: 9 }, (_, at) => at + 1);
        return Promise.all(seqs.map((seq) => store.sessionNonce(space, replica, seq)));
      };
      return {
        ...{ one: new Writer(options), other: new Writer(options), commits, open, nonces },
        break: (broken: boolean) => {
          isBroken = broken;
        },
      };
    }
    const saying = (byte: number) => () => [{ kind: 0x30, payload: Uint8Array.of(byte) }];

    it("commits queued entries together and in order, except those that need their own commit", async () => {
      const { one, commits, open } = await two();
      const written = await Promise.all([
        one.append(document, saying(1), shares),
        one.append(document, saying(2), shares),
        one.append(document, saying(3), shares),
        one.append(document, saying(4)),
        one.append(document, saying(5), shares),
      ]);
      // The very first entry starts the session in its own commit.
      expect(commits).toEqual([1, 2, 1, 1]);
      expect(written.map(({ head }) => head.to)).toEqual([1, 2, 3, 4, 5]);
      expect(written.map(({ lamport }) => lamport)).toEqual([1, 2, 3, 4, 5]);
      expect(written.map(({ batch, head }) => batch.hashes[0] === head.hash)).not.toContain(false);
      expect(await open()).toEqual([1, 2, 3, 4, 5]);
    });

    it("fails only the entry that caused an error", async () => {
      const { one, open } = await two();
      await one.append(document, saying(1));
      const broken = () => {
        throw new Error("no such peer");
      };
      const written = [
        one.append(document, saying(2), shares),
        one.append(document, broken, shares),
        one.append(document, saying(3), shares),
      ];
      await expect(written[1]).rejects.toThrow("no such peer");
      await Promise.all([written[0], written[2]]);
      expect(await open()).toEqual([1, 2, 3]);
    });

    it("re-encrypts its queued entries with a fresh nonce when another writer appends to the log first", async () => {
      const { one, other, open, nonces, ...disk } = await two();
      await one.append(document, saying(1));
      disk.break(true);
      const waiting = [2, 3, 4].map((byte) => one.append(document, saying(byte), shares));
      await expect.poll(() => one.pending).toBe(3);
      await new Promise((done) => setTimeout(done, 20));
      disk.break(false);
      await other.append(document, saying(9));
      one.retry();
      await Promise.all(waiting);
      await one.append(document, saying(5));
      expect(await open()).toEqual([1, 9, 2, 3, 4, 5]);
      const opened = (await nonces()).map((nonce) => nonce !== undefined);
      // Seqs 3 and 4 were already encrypted once, so they get a new session.
      expect(opened.slice(0, 6)).toEqual([true, true, true, false, false, false]);
    });
  });
});
