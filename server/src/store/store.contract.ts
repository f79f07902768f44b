/**
 * The contract of `store.ts`, as tests that every relay store must pass. It starts with the log
 * store's contract.
 */
import { afterEach, describe, expect, test } from "vitest";
import { equalBytes, fromHex } from "@skein/shared/bytes/bytes.ts";
import {
  type BlobId,
  registerName,
  replicaId,
  spaceTag,
  type SpaceTag,
} from "@skein/shared/id/id.ts";
import { blobBytesMax, blobIdOf } from "@skein/shared/log/blob.ts";
import { logStoreContract } from "@skein/shared/log/store.contract.ts";
import { register, TestLog } from "@skein/shared/log/test-log.contract.ts";
import { relaySuite } from "../base/suite.ts";
import { QuotaExceeded } from "../base/store-errors.ts";
import {
  blobCost,
  type DueCommand,
  entryCost,
  type Invite,
  inviteMemoryMs,
  invitesPerSpaceMax,
  noBounds,
  registerCost,
  type RelayStore,
  rotationBytesPerSpaceMax,
  type SpaceBounds,
  type StoredCertificate,
  type StoredCommand,
  type StoredRotation,
} from "./store.ts";
import type { Registry } from "./registry.ts";
import { addressedPrefix } from "@skein/shared/log/addressed.ts";

export interface RelayStoreUnderTest {
  readonly store: RelayStore;
  readonly reopen: ((after: "close" | "crash") => Promise<RelayStore>) | undefined;
  readonly dispose: () => Promise<void>;
}

export function relayStoreContract(
  name: string,
  options: { readonly durable: boolean; readonly orders?: number },
  open: (bounds: SpaceBounds) => Promise<RelayStoreUnderTest>,
): void {
  logStoreContract(name, options, () => open(noBounds));

  describe(`${name} as a relay's store`, () => {
    const opened: RelayStoreUnderTest[] = [];
    const fresh = async (bounds: Partial<SpaceBounds> = {}) => {
      const subject = await open({ ...noBounds, ...bounds });
      opened.push(subject);
      return subject;
    };
    const freshStore = async (bounds?: Partial<SpaceBounds>) => (await fresh(bounds)).store;
    afterEach(async () => {
      for (const subject of opened.splice(0)) await subject.dispose();
    });

    test("answers a ping", async () => {
      const store = await freshStore();
      await expect(store.ping()).resolves.toBeUndefined();
    });

    test("returns a record addressed to one recipient only when queried by recipient or sender, and charges a quarter of its size to the quota", async () => {
      const cost = registerCost(register(ana, clock, 1).bytes.length);
      const store = await freshStore({ registerBytesMax: 2 * cost });
      const first = registerName(fromHex(addressedPrefix.padEnd(32, "0")));
      const last = registerName(fromHex(addressedPrefix.padEnd(32, "f")));
      await store.putRegisters(spaceA, [register(ana, clock, 1), register(ana, first, 2)]);
      await store.putRegisters(spaceA, [register(ana, last, 3), register(ben, first, 4)]);
      await store.putRegisters(spaceA, [register(ben, last, 5)]);
      await store.putRegisters(spaceB, [register(ben, first, 6)]);
      const numbersOf = async (name: typeof clock, ...senders: (typeof ana)[]) => {
        const found = await store.addressedRegisters(spaceA, { name, senders });
        return found.map(({ number }) => number).toSorted((a, b) => a - b);
      };
      expect(await numbersOf(first, ana)).toEqual([2, 3, 4]);
      expect(await numbersOf(last)).toEqual([3, 5]);
      expect(await numbersOf(clock)).toEqual([]);
      expect(await store.registers(spaceA)).toMatchObject([{ number: 1 }]);
      const fifth = register(ana, registerName(fromHex(addressedPrefix.padEnd(32, "1"))), 7);
      await expect(store.putRegisters(spaceA, [fifth])).rejects.toThrow(QuotaExceeded);
      expect(await store.putRegisters(spaceA, [register(ana, first, 8)])).toEqual([true]);
      const registerBytes = cost + 4 * Math.floor(cost / 4);
      expect(await store.usage(spaceA)).toMatchObject({ bytes: 5 * cost, registerBytes });
    });

    test("returns every page of an inbox once, and none of the neighbouring inboxes", async () => {
      const store = await freshStore();
      const nameOf = (end: string) =>
        registerName(fromHex(addressedPrefix + end.padStart(16, "0")));
      const ends = ["4ffff", "50000", "51234", "5ffff", "60000"];
      await store.putRegisters(
        spaceA,
        ends.map((end, at) => register(ana, nameOf(end), at + 1)),
      );
      const numbersOf = async (...senders: (typeof ana)[]) => {
        const found = await store.addressedRegisters(spaceA, { name: nameOf("51234"), senders });
        return found.map(({ number }) => number).toSorted((a, b) => a - b);
      };
      expect(await numbersOf()).toEqual([2, 3, 4]);
      expect(await numbersOf(ana)).toEqual([1, 2, 3, 4, 5]);
    });

    test.for([
      ["named", [2, 3, 4]],
      ["other broadcast", [1, 3, 4]],
      ["all other", [1, 4]],
    ] as const)(
      "deletes a device's status records in the scope “%s”, keeps the rest, and frees the storage",
      async ([scope, numbers]) => {
        const store = await freshStore();
        const name = registerName(fromHex(addressedPrefix.padEnd(32, "1")));
        const all = [
          register(ana, clock, 1),
          register(ana, registerName(filled(16, 9)), 2),
          register(ana, name, 3),
          register(ben, clock, 4),
        ];
        const kept = all.filter(({ number }) => numbers.some((each) => each === number));
        await store.putRegisters(spaceA, all);
        await store.putRegisters(spaceB, kept);
        await store.dropRegisters(spaceA, [{ scope, names: [clock], replicas: [ana] }]);
        const addressed = await store.addressedRegisters(spaceA, { name, senders: [] });
        const left = [...(await store.registers(spaceA)), ...addressed];
        expect(left.map(({ number }) => number).toSorted((a, b) => a - b)).toEqual(numbers);
        expect(await store.usage(spaceA)).toEqual(await store.usage(spaceB));
        await store.dropRegisters(spaceA, [
          { scope: "all other", names: [], replicas: [ana, ben] },
        ]);
        expect(await store.registers(spaceA)).toEqual([]);
        expect(await store.registers(spaceB)).toHaveLength(2);
      },
    );

    describe("a space's access certificates", () => {
      test("are undefined until one is stored", async () => {
        const store = await freshStore();
        expect(await store.certificate(spaceA)).toBeUndefined();
        await store.append(spaceA, [new TestLog(ana).batch(1)]);
        expect(await store.certificate(spaceA)).toBeUndefined();
      });

      test("are never replaced by one with a lower sequence number", async () => {
        const store = await freshStore();
        const [zero, one, two] = [certificate(0), certificate(1), certificate(2)];
        expect(plain(await store.putCertificate(spaceA, zero))).toEqual(plain(zero));
        expect(plain(await store.putCertificate(spaceA, two))).toEqual(plain(two));
        expect(plain(await store.putCertificate(spaceA, one))).toEqual(plain(two));
        expect(plain(await store.certificate(spaceA))).toEqual(plain(two));
      });

      test("with the same sequence number resolve to the one with the smaller hash, in either order of arrival", async () => {
        const store = await freshStore();
        const [smaller, greater] = [certificate(1, 0x0f), certificate(1, 0xf0)];
        await store.putCertificate(spaceA, greater);
        expect(plain(await store.putCertificate(spaceA, smaller))).toEqual(plain(smaller));
        expect(plain(await store.putCertificate(spaceA, greater))).toEqual(plain(smaller));
      });

      test("are stored separately for each space", async () => {
        const store = await freshStore();
        await store.putCertificate(spaceA, certificate(3));
        expect(await store.certificate(spaceB)).toBeUndefined();
      });
    });

    test("replaces a space's access certificate by compare-and-swap on the stored certificate's hash", async () => {
      const store = await freshStore();
      const [zero, one, other] = [certificate(0, 9), certificate(1, 1), certificate(5, 5)];
      await store.putCertificate(spaceA, zero);
      expect(plain(await store.putCertificate(spaceA, one, zero.hash))).toEqual(plain(one));
      expect(plain(await store.putCertificate(spaceA, other, zero.hash))).toEqual(plain(one));
      expect(plain(await store.putCertificate(spaceA, other, one.hash))).toEqual(plain(other));
      expect(plain(await store.putCertificate(spaceB, one, zero.hash))).toEqual(plain(one));
    });

    describe("key rotations", () => {
      const rotation = (previous: number, next: number, bytes: Uint8Array) => ({
        ...{ previous: filled(32, previous), next: filled(32, next), bytes },
      });
      /** Stores a rotation without changing the space's newest certificate. */
      const put = async (store: RelayStore, space: SpaceTag, given: StoredRotation) => {
        const held = await store.putCertificate(space, certificate(1));
        const change = { ...given, before: held.hash, certificate: held };
        expect(await store.putRotation(space, change)).toBe(true);
      };
      const after = async (store: RelayStore, previous: number, space = spaceA) =>
        (await store.rotations(space, filled(32, previous))).map((bytes) => [...bytes.slice(0, 3)]);

      test("are found by the access certificate that they replace, oldest first, separately for each space", async () => {
        const { store, reopen } = await fresh();
        expect(await after(store, 1)).toEqual([]);
        await put(store, spaceA, rotation(1, 2, filled(3, 7)));
        await put(store, spaceA, rotation(2, 3, filled(3, 8)));
        await put(store, spaceA, rotation(1, 2, filled(3, 6)));
        expect(await after(store, 1)).toEqual([
          [7, 7, 7],
          [6, 6, 6],
        ]);
        expect(await after(store, 2)).toEqual([[8, 8, 8]]);
        expect(await after(store, 1, spaceB)).toEqual([]);
        const again = (await reopen?.("crash")) ?? store;
        expect(await after(again, 2)).toEqual([[8, 8, 8]]);
      });

      test("are stored once if repeated, and are overwritten by a different rotation from the same certificate", async () => {
        const store = await freshStore();
        await put(store, spaceA, rotation(1, 2, filled(3, 7)));
        await put(store, spaceA, rotation(1, 2, filled(3, 7)));
        await put(store, spaceB, rotation(1, 2, filled(3, 5)));
        expect(await after(store, 1)).toEqual([[7, 7, 7]]);
        await put(store, spaceA, rotation(1, 3, filled(3, 9)));
        expect(await after(store, 1)).toEqual([[9, 9, 9]]);
        expect(await after(store, 1, spaceB)).toEqual([[5, 5, 5]]);
      });

      test("are deleted oldest first above a space's size limit", async () => {
        const store = await freshStore({ bytesMax: 0 });
        const half = rotationBytesPerSpaceMax / 2;
        await put(store, spaceB, rotation(1, 2, filled(half, 1)));
        for (const n of [1, 2, 3]) {
          await put(store, spaceA, rotation(n, n + 1, filled(half, n)));
        }
        expect(await after(store, 1)).toEqual([]);
        expect(await after(store, 2)).toEqual([[2, 2, 2]]);
        expect(await after(store, 3)).toEqual([[3, 3, 3]]);
        expect(await after(store, 1, spaceB)).toEqual([[1, 1, 1]]);
      });

      test("over the size limit do not evict the stored hashes of a space's earlier access certificates", async () => {
        const { store, reopen } = await fresh();
        await store.putMarkers(spaceA, [filled(32, 8)]);
        await store.putMarkers(spaceA, [filled(32, 8), filled(32, 9)]);
        for (const n of [1, 2, 3]) {
          await put(store, spaceA, rotation(n, n + 1, filled(rotationBytesPerSpaceMax / 2, n)));
        }
        const again = (await reopen?.("crash")) ?? store;
        const marker = store.putMarkers === undefined ? [] : [[]];
        expect([await after(again, 8), await after(again, 9)]).toEqual([marker, marker]);
        expect(await after(again, 8, spaceB)).toEqual([]);
      });

      test("replace the space's access certificate, and only the first of several concurrent rotations is accepted", async () => {
        const store = await freshStore();
        const zero = await store.putCertificate(spaceA, certificate(0, 9));
        const change = (to: number) => ({
          ...{ ...rotation(9, to, filled(3, to)), before: zero.hash },
          certificate: certificate(to, to),
        });
        const kept = await Promise.all(
          [1, 2, 1].map((to) => store.putRotation(spaceA, change(to))),
        );
        expect(kept).toEqual([true, false, false]);
        expect(plain(await store.certificate(spaceA))).toEqual(plain(certificate(1, 1)));
        expect(await after(store, 9)).toEqual([[1, 1, 1]]);
        // A rotation does not create a space either.
        expect(await store.putRotation(spaceB, change(1))).toBe(false);
        expect(await store.certificate(spaceB)).toBeUndefined();
      });
    });

    describe("storage usage", () => {
      test("is zero for an unknown space", async () => {
        const store = await freshStore();
        expect(await store.usage(spaceA)).toEqual(nothing);
      });

      test("counts each entry once, even if it is repeated in different batches", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3, { bodyBytes: 100 })]);
        const three = { ...nothing, bytes: entryCost(3, 300), entries: 3 };
        expect(await store.usage(spaceA)).toEqual(three);
        await store.append(spaceA, [log.slice(1, 3), log.slice(2, 2)]);
        expect(await store.usage(spaceA)).toEqual(three);
        log.batch(2, { bodyBytes: 50 });
        await store.append(spaceA, [log.slice(2, 5)]);
        expect(await store.usage(spaceA)).toEqual({
          ...nothing,
          bytes: entryCost(5, 400),
          entries: 5,
        });
      });

      test("does not count rejected writes", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        log.batch(1);
        await store.append(spaceA, [log.batch(1)]);
        expect(await store.usage(spaceA)).toEqual(nothing);
      });

      test("no longer counts entries pruned from the start of a log", async () => {
        const store = await freshStore();
        const log = new TestLog(ana);
        await store.append(spaceA, [
          log.batch(3, { bodyBytes: 100 }),
          log.batch(3, { bodyBytes: 50 }),
        ]);
        await store.append(spaceA, [new TestLog(ben).batch(1, { bodyBytes: 20 })]);
        const bens = entryCost(1, 20);
        const used = (entries: number, bytes: number) => ({
          ...nothing,
          bytes: entries === 0 ? bens : bens + entryCost(entries, bytes),
          entries: 1 + entries,
        });
        for (const [seq, entries, bytes] of [
          [2, 4, 250],
          [1, 4, 250],
          [3, 3, 150],
          [5, 1, 50],
          [6, 0, 0],
        ] as const) {
          await store.begin(spaceA, [log.base(seq)]);
          expect(await store.usage(spaceA)).toEqual(used(entries, bytes));
        }
        await store.append(spaceA, [log.batch(2, { bodyBytes: 10 })]);
        expect(await store.usage(spaceA)).toEqual(used(2, 20));
        const other = { ...log.base(7), hash: filled(32, 9) };
        await store.begin(spaceA, [other]);
        expect(await store.usage(spaceA)).toEqual(used(2, 20));
        await store.begin(spaceA, [{ ...log.base(8), seq: 50 }]);
        expect(await store.usage(spaceA)).toEqual(used(0, 0));
        await store.begin(spaceB, [log.base(8)]);
        expect(await store.usage(spaceB)).toEqual(nothing);
        await store.append(spaceB, [log.batch(2, { bodyBytes: 10 })]);
        expect(await store.usage(spaceB)).toMatchObject({ bytes: entryCost(2, 20), entries: 2 });
      });

      test("counts only the newest version of a device's status record", async () => {
        const store = await freshStore();
        const first = register(ana, clock, 1);
        const longer = { ...register(ana, clock, 2), bytes: new Uint8Array(1_000) };
        const shorter = { ...register(ana, clock, 3), bytes: new Uint8Array(10) };
        for (const [each, bytes] of [
          [first, first.bytes.length],
          [longer, 1_000],
          [register(ana, clock, 1), 1_000],
          [shorter, 10],
        ] as const) {
          await store.putRegisters(spaceA, [each]);
          expect(await store.usage(spaceA)).toEqual({
            ...nothing,
            bytes: registerCost(bytes),
            entries: 0,
            registerBytes: registerCost(bytes),
          });
        }
        expect(await store.usage(spaceB)).toEqual(nothing);
      });
    });

    describe("quotas", () => {
      test("allow entries up to the exact byte limit, and reject the rest", async () => {
        const store = await freshStore({ bytesMax: entryCost(3, 300) });
        const log = new TestLog(ana);
        await store.append(spaceA, [log.batch(3, { bodyBytes: 100 })]);
        const beyond = log.batch(1, { bodyBytes: 0 });
        await expect(store.append(spaceA, [beyond])).rejects.toMatchObject(quotaExceeded);
        expect(await store.usage(spaceA)).toMatchObject({ bytes: entryCost(3, 300), entries: 3 });
        expect(await store.read(spaceA, ana, 4, 1_000)).toBeUndefined();
      });

      test("do not reject entries that are already stored", async () => {
        const store = await freshStore({ bytesMax: entryCost(3, 300) });
        const log = new TestLog(ana);
        const batch = log.batch(3, { bodyBytes: 100 });
        await store.append(spaceA, [batch]);
        expect(await store.append(spaceA, [batch, log.slice(2, 3)])).toMatchObject([
          { kind: "held", news: false },
          { kind: "held", news: false },
        ]);
      });

      test("apply to each space separately", async () => {
        const store = await freshStore({ bytesMax: entryCost(1, 100) });
        for (const space of [spaceA, spaceB]) {
          const batch = new TestLog(ana).batch(1, { bodyBytes: 100 });
          expect(await store.append(space, [batch])).toMatchObject([{ kind: "held" }]);
        }
      });

      test("reject a new or larger device status record at the limit, but accept a replacement that is no larger", async () => {
        const size = register(ana, clock, 1).bytes.length;
        const store = await freshStore({ registerBytesMax: 2 * registerCost(size) });
        await store.putRegisters(spaceA, [register(ana, clock, 1), register(ben, clock, 1)]);
        const third = register(replicaId(filled(16, 3)), clock, 1);
        await expect(store.putRegisters(spaceA, [third])).rejects.toMatchObject(quotaExceeded);
        expect(await store.putRegisters(spaceA, [register(ana, clock, 2)])).toEqual([true]);
        const longer = { ...register(ana, clock, 3), bytes: new Uint8Array(size + 1) };
        await expect(store.putRegisters(spaceA, [longer])).rejects.toMatchObject(quotaExceeded);
        const shorter = { ...register(ana, clock, 3), bytes: new Uint8Array(size - 1) };
        expect(await store.putRegisters(spaceA, [shorter])).toEqual([true]);
        expect(await store.registers(spaceA)).toHaveLength(2);
      });
    });

    describe("blobs", () => {
      test("are returned unchanged once stored, and are unknown before", async () => {
        const store = await freshStore();
        const [one, empty, most] = [blob(1, 500), blob(2, 0), blob(3, blobBytesMax)];
        expect(await store.blob(spaceA, one.id)).toBeUndefined();
        expect(await store.keepBlobs(spaceA, [one.id, empty.id], now)).toEqual([one.id, empty.id]);
        expect(await store.keepBlobs(spaceA, [], now)).toEqual([]);
        for (const { id, bytes } of [one, empty, most]) await store.putBlob(spaceA, id, bytes, now);
        for (const { id, bytes } of [one, empty, most]) {
          const held = await store.blob(spaceA, id);
          expect(held && equalBytes(held, bytes)).toBe(true);
        }
      });

      test("can be checked in bulk, which lists the missing ones in order", async () => {
        const store = await freshStore();
        const blobs = Array.from({ length: 10 }, (_, index) => blob(index, 10));
        const isKept = (index: number) => index % 3 === 1;
        const kept = blobs.filter((_, index) => isKept(index));
        for (const { id, bytes } of kept) await store.putBlob(spaceA, id, bytes, now);
        const ids = blobs.map(({ id }) => id).toReversed();
        const lacking = ids.filter((_, index) => !isKept(9 - index));
        expect(await store.keepBlobs(spaceA, ids, now)).toEqual(lacking);
      });

      test("of one space are invisible to another", async () => {
        const store = await freshStore();
        const { id, bytes } = blob(1, 100);
        await store.putBlob(spaceA, id, bytes, now);
        expect(await store.blob(spaceB, id)).toBeUndefined();
        expect(await store.keepBlobs(spaceB, [id], now + 9)).toEqual([id]);
        expect(await store.usage(spaceB)).toEqual(nothing);
        // B's renewal did not extend A's lease either.
        expect(await store.sweepBlobs(now, 9)).toBe(1);
      });

      test("are listed by space, without those that an owner deleted", async () => {
        const store = await freshStore();
        const blobs = [1, 2, 3].map((seed) => blob(seed, 100));
        const ids = blobs.map(({ id }) => id);
        for (const { id, bytes } of blobs) await store.putBlob(spaceA, id, bytes, now);
        await store.dropBlobs(spaceA, ids.slice(1, 2), now);
        const listed = new Map((await store.listBlobs(spaceA, 9)).map((each) => [each.id, each]));
        expect(new Set(listed.keys())).toEqual(new Set([ids[0], ids[2]]));
        const [first = 0, last = 0] = ids.flatMap((id) => listed.get(id)?.uploaded ?? []);
        expect(first).toBeGreaterThan(0);
        expect(last).toBeGreaterThanOrEqual(first);
        expect(await store.listBlobs(spaceA, 1)).toHaveLength(1);
        expect(await store.listBlobs(spaceB, 9)).toEqual([]);
      });

      test("are deleted by a space's cleanup only in that space, and only once they have expired", async () => {
        const store = await freshStore();
        const blobs = [1, 2, 3].map((seed) => blob(seed, 100));
        const ids = blobs.map(({ id }) => id);
        for (const space of [spaceA, spaceB]) {
          for (const [at, { id, bytes }] of blobs.entries())
            await store.putBlob(space, id, bytes, now + at);
        }
        expect(await store.reclaimBlobs(spaceA, now + 1, 1)).toBe(1);
        expect(await store.reclaimBlobs(spaceA, now + 1, 9)).toBe(1);
        expect(await store.keepBlobs(spaceA, ids, 0)).toEqual(ids.slice(0, 2));
        expect(await store.keepBlobs(spaceB, ids, 0)).toEqual([]);
        expect((await store.usage(spaceA)).blobBytes).toBe(blobCost(100));
      });

      test("are garbage-collected after their space is deleted, and so are their tombstones, but only once they expire", async () => {
        const store = await freshStore();
        const { id, bytes } = blob(1, 100);
        const pruning = new Uint8Array(130).fill(1);
        for (const space of [spaceA, spaceB]) await store.putBlob(space, id, bytes, now);
        await store.putCommand(spaceA, {
          number: 1,
          dueMs: now,
          bytes: pruning.slice().fill(0, 26, 58),
        });
        await store.putCommand(spaceB, { number: 1, dueMs: now, bytes: pruning });
        expect(await store.reclaimBlobs("released", now, 9)).toBe(0);
        for (const space of [spaceA, spaceB]) await store.commandDone(space, 1);
        expect(await store.reclaimBlobs("released", now - 1, 9)).toBe(0);
        expect(await store.reclaimBlobs("released", now, 9)).toBe(1);
        expect(await store.blob(spaceA, id)).toBeUndefined();
        expect(await store.dropBlobs(spaceB, [id], now)).toBe(1);
        expect(await store.reclaimBlobs("released", now, 9)).toBe(1);
        expect(await store.putBlob(spaceB, id, bytes, now)).toBe("kept");
      });

      test("are kept until their expiry time, and then deleted", async () => {
        const store = await freshStore();
        const { id, bytes } = blob(1, 100);
        await store.putBlob(spaceA, id, bytes, now + 1_000);
        expect(await store.sweepBlobs(now + 999, 9)).toBe(0);
        expect(await store.blob(spaceA, id)).toHaveLength(100);
        expect(await store.sweepBlobs(now + 1_000, 9)).toBe(1);
        expect(await store.blob(spaceA, id)).toBeUndefined();
        expect(await store.keepBlobs(spaceA, [id], now + 2_000)).toEqual([id]);
        expect(await store.sweepBlobs(now + 9_000, 9)).toBe(0);
      });

      test("have their expiry postponed by a renewal or new upload, but never brought forward", async () => {
        for (const renew of ["keep", "put"] as const) {
          const store = await freshStore();
          const { id, bytes } = blob(1, 100);
          const again = (untilMs: number) =>
            renew === "keep"
              ? store.keepBlobs(spaceA, [id], untilMs)
              : store.putBlob(spaceA, id, bytes, untilMs);
          await store.putBlob(spaceA, id, bytes, now + 1_000);
          await again(now + 3_000);
          expect(await store.sweepBlobs(now + 2_999, 9)).toBe(0);
          await again(now + 2_000);
          expect(await store.sweepBlobs(now + 2_999, 9)).toBe(0);
          expect(await store.usage(spaceA)).toMatchObject({ blobBytes: blobCost(100) });
          expect(await store.sweepBlobs(now + 3_000, 9)).toBe(1);
        }
      });

      test("are deleted in batches across all spaces, earliest expiry first", async () => {
        const store = await freshStore();
        const blobs = Array.from({ length: 6 }, (_, index) => blob(index, 10));
        for (const [index, { id, bytes }] of blobs.entries()) {
          await store.putBlob(index % 2 ? spaceA : spaceB, id, bytes, now + 10 - index);
        }
        const left = async () => {
          const ids = blobs.map(({ id }) => id);
          const found = await Promise.all(
            ids.flatMap((id) => [store.blob(spaceA, id), store.blob(spaceB, id)]),
          );
          return found.filter((bytes) => bytes !== undefined).map(([byte]) => byte);
        };
        expect(await left()).toEqual([0, 1, 2, 3, 4, 5]);
        expect(await store.sweepBlobs(now + 9, 2)).toBe(2);
        expect(await left()).toEqual([0, 1, 2, 3]);
        expect(await store.sweepBlobs(now + 9, 9)).toBe(3);
        expect(await left()).toEqual([0]);
        expect(await store.usage(spaceA)).toEqual(nothing);
        expect(await store.usage(spaceB)).toMatchObject({ blobBytes: blobCost(10) });
        expect(await store.sweepBlobs(now + 9, 0)).toBe(0);
      });

      test("have a quota that is separate from the quota for log entries", async () => {
        const [first, second] = [blob(1, 400), blob(2, 400)];
        const bounds = { bytesMax: entryCost(1, 50), blobBytesMax: blobCost(400) };
        const store = await freshStore(bounds);
        const log = new TestLog(ana);
        await store.putBlob(spaceA, first.id, first.bytes, now);
        await store.append(spaceA, [log.batch(1, { bodyBytes: 50 })]);
        const full = { entries: 1, bytes: entryCost(1, 50), blobBytes: blobCost(400) };
        expect(await store.usage(spaceA)).toMatchObject(full);
        const putSecond = () => store.putBlob(spaceA, second.id, second.bytes, now + 9);
        await expect(putSecond()).rejects.toMatchObject(quotaExceeded);
        expect(await store.blob(spaceA, second.id)).toBeUndefined();
        const more = store.append(spaceA, [log.batch(1, { bodyBytes: 0 })]);
        await expect(more).rejects.toMatchObject(quotaExceeded);
        // A blob that is already stored uses no more space.
        expect(await store.putBlob(spaceA, first.id, first.bytes, now + 1)).toBe("kept");
        await store.sweepBlobs(now + 1, 9);
        await putSecond();
        expect(await store.usage(spaceA)).toMatchObject(full);
      });

      test("deleted by an owner are removed immediately and free their quota", async () => {
        const store = await freshStore({ blobBytesMax: blobCost(400) });
        const [gone, next] = [blob(1, 400), blob(2, 200)];
        await store.putBlob(spaceA, gone.id, gone.bytes, now + 9);
        await store.putBlob(spaceB, gone.id, gone.bytes, now + 9);
        const neverThere = blob(3, 1).id;
        expect(await store.dropBlobs(spaceA, [neverThere, gone.id], now + 1_000)).toBe(1);
        expect(await store.blob(spaceA, gone.id)).toBeUndefined();
        expect(await store.blob(spaceB, gone.id)).toHaveLength(400);
        expect(await store.usage(spaceA)).toMatchObject({ blobBytes: blobCost(0) });
        expect(await store.putBlob(spaceA, next.id, next.bytes, now)).toBe("kept");
        expect(await store.dropBlobs(spaceA, [gone.id], now + 9_000)).toBe(0);
      });

      test("deleted by an owner cannot be uploaded again until the deletion record expires", async () => {
        const store = await freshStore();
        const { id, bytes } = blob(1, 100);
        const put = () => store.putBlob(spaceA, id, bytes, now + 9_000);
        expect(await put()).toBe("kept");
        await store.dropBlobs(spaceA, [id], now + 1_000);
        expect(await put()).toBe("dropped");
        expect(await store.keepBlobs(spaceA, [id], now + 9_000)).toEqual([id]);
        expect(await store.sweepBlobs(now + 999, 9)).toBe(0);
        expect(await put()).toBe("dropped");
        expect(await store.sweepBlobs(now + 1_000, 9)).toBe(1);
        expect(await store.usage(spaceA)).toEqual(nothing);
        expect(await put()).toBe("kept");
      });

      test("are copied from the caller's buffer", async () => {
        const store = await freshStore();
        const { id, bytes } = blob(7, 100);
        await store.putBlob(spaceA, id, bytes, now);
        bytes.fill(0xee);
        expect((await store.blob(spaceA, id))?.[0]).toBe(7);
      });

      test("uploaded twice concurrently are stored once", async () => {
        const store = await freshStore();
        const { id, bytes } = blob(1, 100);
        const puts = Array.from({ length: 5 }, () => store.putBlob(spaceA, id, bytes, now));
        await Promise.all(puts);
        expect(await store.usage(spaceA)).toMatchObject({ blobBytes: blobCost(100) });
        expect(await store.sweepBlobs(now, 9)).toBe(1);
      });
    });

    describe("erased entry bodies", () => {
      const named = async (store: RelayStore, seqs: readonly number[]) => {
        const hashes = await store.hashes(spaceA, ana, 1, 9);
        return seqs.map((seq) => ({
          seq,
          hash: (hashes[seq - 1] ?? new Uint8Array(32)).slice(),
          bodyHash: new Uint8Array(32).fill(seq),
        }));
      };
      const read = async (store: RelayStore, first = 1) => {
        const batch = await store.read(spaceA, ana, first, 100_000);
        return batch?.entries.map(({ body }) =>
          body.kind === "encrypted" ? body.encrypted.length : [body.length, body.hash[0]],
        );
      };

      test("include those whose scheduled time has come, also after a restart", async () => {
        const { store, reopen } = await fresh();
        await store.append(spaceA, [new TestLog(ana).batch(3, { bodyBytes: 40 })]);
        await store.putExpiries(spaceA, ana, await named(store, [1, 3]), now + 10);
        await store.putExpiries(spaceA, ana, await named(store, [2, 3]), now + 20);
        expect(await store.eraseExpired(now + 9, 9)).toBe(0);
        expect(await store.eraseExpired(now + 10, 1)).toBe(1);
        expect(await store.eraseExpired(now + 10, 9)).toBe(1);
        expect(await read(store)).toEqual([[40, 1], 40, [40, 3]]);
        if (reopen !== undefined) await store.close();
        const again = (await reopen?.()) ?? store;
        expect(await again.eraseExpired(now + 20, 9)).toBe(1);
        expect(await again.usage(spaceA)).toMatchObject({ bytes: entryCost(3, 0) });
      });

      test("no longer count as used storage, while the log keeps its length and its entries' hashes", async () => {
        const { store, reopen } = await fresh();
        const log = new TestLog(ana);
        const batches = [3, 1, 2].map((count) => log.batch(count, { bodyBytes: 40 }));
        for (const batch of batches) await store.append(spaceA, [batch]);
        const [hashes, heads] = [await store.hashes(spaceA, ana, 1, 6), await store.heads(spaceA)];
        await store.dropBodies(spaceA, ana, await named(store, [2, 4, 6]));
        const left = [40, [40, 2], 40, [40, 4], 40, [40, 6]];
        expect(await read(store)).toEqual(left);
        expect(await read(store, 5)).toEqual(left.slice(4));
        expect(await store.usage(spaceA)).toMatchObject({ entries: 6, bytes: entryCost(6, 120) });
        expect(await store.hashes(spaceA, ana, 1, 6)).toEqual(hashes);
        expect(await store.heads(spaceA)).toEqual(heads);
        await store.append(spaceA, [log.batch(1, { bodyBytes: 40 })]);
        const again = reopen === undefined ? store : await reopen("crash");
        expect(await read(again)).toEqual([...left, 40]);
      });

      test("can be put back only with the matching entry hash, and count as storage once even if put back twice", async () => {
        const { store, reopen } = await fresh();
        if (store.restoreBodies === undefined) return;
        const log = new TestLog(ana);
        for (const count of [2, 2])
          await store.append(spaceA, [log.batch(count, { bodyBytes: 40 })]);
        const erased = await named(store, [1, 2, 4]);
        await store.dropBodies(spaceA, ana, erased);
        const bodies = erased.map(({ seq, hash }) => ({
          seq,
          hash: seq === 2 ? new Uint8Array(32) : hash,
          encrypted: new Uint8Array(40),
        }));
        await store.restoreBodies(spaceA, ana, bodies);
        await store.restoreBodies(spaceA, ana, bodies);
        expect(await store.usage(spaceA)).toMatchObject({ bytes: entryCost(4, 120) });
        const again = reopen === undefined ? store : await reopen("crash");
        expect(await read(again)).toEqual([40, [40, 2], 40, 40]);
      });

      test("are not restored above the quota or the batch size limit", async () => {
        const store = await freshStore({ bytesMax: 300_000 });
        if (store.restoreBodies === undefined) return;
        await store.append(spaceA, [new TestLog(ana).batch(1, { bodyBytes: 40 })]);
        const erased = await named(store, [1]);
        await store.dropBodies(spaceA, ana, erased);
        const sized = (bytes: number) =>
          erased.map(({ seq, hash }) => ({ seq, hash, encrypted: new Uint8Array(bytes) }));
        await expect(store.restoreBodies(spaceA, ana, sized(300_000))).rejects.toMatchObject(
          quotaExceeded,
        );
        await store.restoreBodies(spaceA, ana, sized(200_000));
        expect(await read(store)).toEqual([[40, 1]]);
      });

      test("are removed only from the specified entries, and only once", async () => {
        const store = await freshStore();
        await store.append(spaceA, [new TestLog(ana).batch(3, { bodyBytes: 40 })]);
        const [first, second] = await named(store, [1, 2]);
        if (first === undefined || second === undefined) throw new Error("two were named");
        // That entry belongs to another branch, and the others are not stored.
        const others = [{ ...first, seq: 2 }, ...(await named(store, [4, 7]))];
        await store.dropBodies(spaceA, ana, others);
        await store.dropBodies(spaceA, ben, [first]);
        await store.dropBodies(spaceB, ana, [first]);
        expect(await read(store)).toEqual([40, 40, 40]);
        await store.dropBodies(spaceA, ana, [second]);
        await store.dropBodies(spaceA, ana, [{ ...second, bodyHash: new Uint8Array(32) }]);
        expect(await read(store)).toEqual([40, [40, 2], 40]);
        expect(await store.usage(spaceA)).toMatchObject({ bytes: entryCost(3, 80) });
      });
    });

    describe("scheduled commands to delete a space's history", () => {
      test("are stored one per space, and can be replaced only after they have run, by a command with a higher number", async () => {
        const store = await freshStore();
        expect(await store.command(spaceA)).toBeUndefined();
        expect(plainCommand(await store.putCommand(spaceA, command(3)))).toEqual(command(3));
        expect(plainCommand(await store.putCommand(spaceA, command(2)))).toEqual(command(3));
        expect(plainCommand(await store.command(spaceA))).toEqual(command(3));
        expect(plainCommand(await store.putCommand(spaceA, command(4)))).toEqual(command(3));
        await store.commandDone(spaceA, 3);
        expect(plainCommand(await store.putCommand(spaceA, command(2)))).toEqual(command(3));
        expect(plainCommand(await store.putCommand(spaceA, command(4)))).toEqual(command(4));
        expect(plainCommand(await store.command(spaceA))).toEqual(command(4));
        expect(await store.command(spaceB)).toBeUndefined();
      });

      test("keep their due time when stored again", async () => {
        const store = await freshStore();
        await store.putCommand(spaceA, command(1, now + 1_000));
        for (const dueMs of [now, now + 5_000]) {
          const again = { ...command(1, dueMs), bytes: filled(9, 9) };
          expect(plainCommand(await store.putCommand(spaceA, again))).toEqual(
            command(1, now + 1_000),
          );
        }
        expect(await store.dueCommands(now + 999, 9)).toEqual([]);
        const due = await store.dueCommands(now + 1_000, 9);
        expect(due.map(plainDue)).toEqual([{ space: spaceA, command: command(1, now + 1_000) }]);
      });

      test("that are due are listed by time, up to the requested count", async () => {
        const store = await freshStore();
        const spaces = [0xa1, 0xa2, 0xa3, 0xa4].map((byte) => spaceTag(filled(16, byte)));
        for (const [index, space] of spaces.entries()) {
          await store.putCommand(space, command(5, now + 40 - 10 * index));
        }
        const due = (await store.dueCommands(now + 30, 2)).map(({ space }) => space);
        expect(due).toEqual([spaces[3], spaces[2]]);
        expect(await store.dueCommands(now + 30, 9)).toHaveLength(3);
        expect(await store.dueCommands(now + 99, 9)).toHaveLength(4);
      });

      test("that are due can be paginated, even if the command used as the cursor has run since", async () => {
        const store = await freshStore();
        const spaces = [0xa4, 0xa1, 0xa3, 0xa2, 0xa5].map((byte) => spaceTag(filled(16, byte)));
        // Three are due at once.
        const dues = [now + 20, now + 10, now + 20, now + 20, now + 30];
        for (const [index, space] of spaces.entries()) {
          await store.putCommand(space, command(5, dues[index]));
        }
        const placeOf = ({ space, command: { dueMs } }: DueCommand) => ({ space, dueMs });
        const all = (await store.dueCommands(now + 30, 9)).map(placeOf);
        expect(all.map(({ dueMs }) => dueMs)).toEqual(dues.toSorted((a, b) => a - b));
        for (const [index, place] of all.entries()) {
          const next = await store.dueCommands(now + 30, 2, place);
          expect(next.map(placeOf)).toEqual(all.slice(index + 1, index + 3));
          await store.commandDone(place.space, 5);
          expect(await store.dueCommands(now + 30, 2, place)).toEqual(next);
        }
      });

      test("stay stored after execution, but are not due again", async () => {
        const store = await freshStore();
        await store.putCommand(spaceA, command(1));
        await store.putCommand(spaceB, command(1));
        await store.commandDone(spaceA, 1);
        expect((await store.dueCommands(now, 9)).map(({ space }) => space)).toEqual([spaceB]);
        await store.putCommand(spaceA, command(1));
        expect((await store.dueCommands(now, 9)).map(({ space }) => space)).toEqual([spaceB]);
        expect(plainCommand(await store.command(spaceA))).toEqual(command(1));
        // The next command stays due, even if a relay is still executing the previous one.
        await store.putCommand(spaceA, command(2));
        await store.commandDone(spaceA, 1);
        expect(await store.dueCommands(now, 9)).toHaveLength(2);
        await store.commandDone(spaceA, 2);
        await store.commandDone(spaceB, 1);
        expect(await store.dueCommands(now, 9)).toEqual([]);
        await store.commandDone(spaceTag(filled(16, 0xc0)), 1);
      });

      test("are accepted from a space that has used up its quota", async () => {
        const store = await freshStore({ bytesMax: 0 });
        expect(plainCommand(await store.putCommand(spaceA, command(1)))).toEqual(command(1));
        expect(await store.usage(spaceA)).toEqual(nothing);
      });

      test("are copied from the caller's buffer", async () => {
        const store = await freshStore();
        const given = command(1);
        await store.putCommand(spaceA, given);
        given.bytes.fill(0xee);
        expect(plainCommand(await store.command(spaceA))).toEqual(command(1));
      });
    });

    test("a space can authorise a limited number of new spaces on the relay, and those cannot authorise others", async () => {
      const store = await freshStore();
      await store.putCertificate(spaceA, certificate(0));
      const sponsor = async (space: typeof spaceA, by = spaceA) => store.sponsorSpace(space, by, 2);
      const tag = (digit: string) => digit.padEnd(32, "0") as typeof spaceA;
      expect(await sponsor(spaceB)).toBe("admitted");
      const atOnce = await Promise.all(["1", "2", "3"].map((digit) => sponsor(tag(digit))));
      expect(atOnce).toEqual(["admitted", "full", "full"]);
      expect(await sponsor(spaceB)).toBe("admitted");
      expect(await sponsor(tag("4"), spaceB)).toBe("not a sponsor");
      await store.clearSponsor(spaceB);
      expect([await sponsor(tag("4"), spaceB), await sponsor(tag("5"))]).toEqual([
        "admitted",
        "admitted",
      ]);
    });

    test("an inactive space frees its slot in the quota of the space that authorised it, if the store tracks activity", async () => {
      const store: RelayStore & { registry?: Registry } = await freshStore();
      for (const space of [spaceA, spaceB]) await store.putCertificate(space, certificate(0));
      await store.sponsorSpace(spaceB, spaceA, 1);
      await store.registry?.recordActivity([spaceB], 100);
      const another = "1".repeat(32) as SpaceTag;
      expect(await store.sponsorSpace(another, spaceA, 1, 100)).toBe("full");
      // A store without a registry records no activity.
      const later = store.registry === undefined ? "full" : "admitted";
      expect(await store.sponsorSpace(another, spaceA, 1, 101)).toBe(later);
    });

    describe("invites", () => {
      test("free their place in the space's invite limit once they are used up or revoked", async () => {
        const store = await freshStore();
        const put = (index: number) => store.putInvite(spaceA, invite(index, { uses: 1 }), now);
        await Promise.all(Array.from({ length: invitesPerSpaceMax }, (_, index) => put(index)));
        await store.useInvite(invite(0).codeHash, now);
        await store.revokeInvite(spaceA, invite(1).codeHash);
        expect(await put(invitesPerSpaceMax)).toBe("kept");
        expect(await put(invitesPerSpaceMax + 1)).toBe("kept");
        expect(await put(invitesPerSpaceMax + 2)).toBe("full");
        expect(await put(1)).toBe("revoked");
      });

      test("are used up by fetching the space's keys, but not by viewing the invite's preview", async () => {
        const store = await freshStore();
        const once = invite(1, { uses: 1 });
        expect(await store.putInvite(spaceA, once, now)).toBe("kept");
        for (let count = 0; count < 3; count++) {
          expect(await store.peekInvite(once.codeHash, now)).toEqual(open_(once.preview));
        }
        expect(await store.useInvite(once.codeHash, now)).toEqual(open_(once.keys));
        expect(await store.useInvite(once.codeHash, now)).toEqual({ kind: "spent" });
        expect(await store.peekInvite(once.codeHash, now)).toEqual({ kind: "spent" });
      });

      test("never exceed their use limit, even with concurrent requests", async () => {
        const store = await freshStore();
        const thrice = invite(1, { uses: 3 });
        await store.putInvite(spaceA, thrice, now);
        const uses = Array.from({ length: 10 }, () => store.useInvite(thrice.codeHash, now));
        const kinds = (await Promise.all(uses)).map(({ kind }) => kind);
        expect(kinds.filter((kind) => kind === "open")).toHaveLength(3);
        expect(kinds.filter((kind) => kind === "spent")).toHaveLength(7);
      });

      test("without a use limit can be used any number of times", async () => {
        const store = await freshStore();
        const endless = invite(1, { uses: 0 });
        await store.putInvite(spaceA, endless, now);
        for (let count = 0; count < 20; count++) {
          expect(await store.useInvite(endless.codeHash, now)).toEqual(open_(endless.keys));
        }
      });

      test("are unusable from the moment they expire", async () => {
        const store = await freshStore();
        const short = invite(1, { expiresMs: now + 1_000 });
        await store.putInvite(spaceA, short, now);
        expect((await store.useInvite(short.codeHash, now + 999)).kind).toBe("open");
        expect(await store.useInvite(short.codeHash, now + 1_000)).toEqual({ kind: "spent" });
        expect(await store.peekInvite(short.codeHash, now + 1_000)).toEqual({ kind: "spent" });
      });

      test("are reported as unknown once revoked, like invites that never existed", async () => {
        const store = await freshStore();
        const revoked = invite(1);
        await store.putInvite(spaceA, revoked, now);
        expect(await store.revokeInvite(spaceA, revoked.codeHash)).toBe(true);
        for (const { codeHash } of [revoked, invite(2)]) {
          expect(await store.peekInvite(codeHash, now)).toEqual({ kind: "unknown" });
          expect(await store.useInvite(codeHash, now)).toEqual({ kind: "unknown" });
        }
      });

      test("stay revoked when they are stored or revoked again", async () => {
        const store = await freshStore();
        const revoked = invite(1);
        await store.putInvite(spaceA, revoked, now);
        await store.revokeInvite(spaceA, revoked.codeHash);
        expect(await store.putInvite(spaceA, revoked, now)).toBe("revoked");
        expect(await store.revokeInvite(spaceA, revoked.codeHash)).toBe(true);
        expect(await store.useInvite(revoked.codeHash, now)).toEqual({ kind: "unknown" });
      });

      test("keep their use count when stored again", async () => {
        const store = await freshStore();
        const twice = invite(1, { uses: 2 });
        await store.putInvite(spaceA, twice, now);
        await store.useInvite(twice.codeHash, now);
        expect(await store.putInvite(spaceA, twice, now)).toBe("kept");
        expect((await store.useInvite(twice.codeHash, now)).kind).toBe("open");
        expect(await store.useInvite(twice.codeHash, now)).toEqual({ kind: "spent" });
      });

      test("cannot be overwritten or revoked by another space", async () => {
        const store = await freshStore();
        const theirs = invite(1);
        await store.putInvite(spaceA, theirs, now);
        const other = { ...invite(1), preview: filled(9, 9) };
        expect(await store.putInvite(spaceB, other, now)).toBe("taken");
        expect(await store.revokeInvite(spaceB, theirs.codeHash)).toBe(false);
        expect(await store.peekInvite(theirs.codeHash, now)).toEqual(open_(theirs.preview));
      });

      test("cannot be revoked if they do not exist", async () => {
        const store = await freshStore();
        expect(await store.revokeInvite(spaceA, invite(1).codeHash)).toBe(false);
      });

      test("are limited per space, and stop counting some time after they expire", async () => {
        const store = await freshStore();
        for (let index = 0; index < invitesPerSpaceMax; index++) {
          const each = invite(index, { expiresMs: now + 1_000 });
          expect(await store.putInvite(spaceA, each, now)).toBe("kept");
        }
        const more = invite(invitesPerSpaceMax, { expiresMs: now + 2 * inviteMemoryMs });
        expect(await store.putInvite(spaceA, more, now)).toBe("full");
        expect(await store.putInvite(spaceA, invite(0), now)).toBe("kept");
        expect(await store.putInvite(spaceB, more, now)).toBe("kept");
        const later = now + 1_000 + inviteMemoryMs;
        const last = invite(invitesPerSpaceMax + 1, { expiresMs: later + 1_000 });
        expect(await store.peekInvite(invite(1).codeHash, later)).toEqual({ kind: "spent" });
        expect(await store.putInvite(spaceA, last, later - 1)).toBe("full");
        expect(await store.putInvite(spaceA, last, later)).toBe("kept");
        expect(await store.peekInvite(invite(1).codeHash, later)).toEqual({ kind: "unknown" });
      });
    });

    for (const after of options.durable ? (["close", "crash"] as const) : []) {
      test(`all acknowledged writes survive a ${after}`, async () => {
        const { store, reopen } = await fresh();
        if (reopen === undefined) throw new Error(`${name} is durable but cannot be opened again`);
        const [kept, used, revoked] = [invite(1), invite(2, { uses: 1 }), invite(3)];
        await store.append(spaceA, [new TestLog(ana).batch(2, { bodyBytes: 30 })]);
        await store.putCertificate(spaceA, certificate(4));
        for (const each of [kept, used, revoked]) await store.putInvite(spaceA, each, now);
        await store.useInvite(used.codeHash, now);
        await store.revokeInvite(spaceA, revoked.codeHash);
        const piece = blob(1, 1_000);
        await store.putBlob(spaceB, piece.id, piece.bytes, now + 1_000);
        await store.keepBlobs(spaceB, [piece.id], now + 2_000);
        const gone = blob(2, 50);
        await store.putBlob(spaceB, gone.id, gone.bytes, now);
        await store.dropBlobs(spaceB, [gone.id], now + 3_000);
        await store.putCommand(spaceA, command(6));
        await store.putCommand(spaceB, command(7));
        await store.commandDone(spaceB, 7);
        if (after === "close") await store.close();
        const again = await reopen(after);
        expect(plain(await again.certificate(spaceA))).toEqual(plain(certificate(4)));
        expect(await again.usage(spaceA)).toMatchObject({ bytes: entryCost(2, 60), entries: 2 });
        expect(await again.peekInvite(kept.codeHash, now)).toEqual(open_(kept.preview));
        expect(await again.useInvite(used.codeHash, now)).toEqual({ kind: "spent" });
        expect(await again.useInvite(revoked.codeHash, now)).toEqual({ kind: "unknown" });
        expect(await again.sweepBlobs(now + 1_999, 9)).toBe(0);
        expect(await again.blob(spaceB, piece.id)).toHaveLength(1_000);
        expect(await again.putBlob(spaceB, gone.id, gone.bytes, now)).toBe("dropped");
        expect(await again.usage(spaceB)).toMatchObject({
          blobBytes: blobCost(1_000) + blobCost(0),
        });
        const due = await again.dueCommands(now, 9);
        expect(due.map(plainDue)).toEqual([{ space: spaceA, command: command(6) }]);
        expect(plainCommand(await again.command(spaceB))).toEqual(command(7));
      });
    }
  });
}

const suite = relaySuite();
const quotaExceeded = { name: "QuotaExceeded" };
const nothing = { bytes: 0, entries: 0, registerBytes: 0, blobBytes: 0 };
const now = 1_800_000_000_000;
const spaceA = spaceTag(filled(16, 0xa0));
const spaceB = spaceTag(filled(16, 0xb0));
const ana = replicaId(filled(16, 1));
const ben = replicaId(filled(16, 2));
const clock = registerName(filled(16, 0x51));

function certificate(n: number, hashByte = 0x77): StoredCertificate {
  return { n, bytes: filled(214, n), hash: filled(32, hashByte) };
}

function invite(index: number, changes: Partial<Invite> = {}): Invite {
  const codeHash = filled(16, 0xc0);
  new DataView(codeHash.buffer).setUint32(0, index);
  return {
    codeHash,
    expiresMs: now + 86_400_000,
    uses: 5,
    preview: filled(40, index & 0xff),
    keys: filled(300, (index + 1) & 0xff),
    ...changes,
  };
}

function blob(index: number, length: number): { id: BlobId; bytes: Uint8Array } {
  const bytes = filled(length, index);
  return { id: blobIdOf(suite, bytes), bytes };
}

const command = (number: number, dueMs = now): StoredCommand => ({
  number,
  bytes: filled(300, number),
  dueMs,
});

const plainCommand = (found: StoredCommand | undefined) =>
  found && { ...found, bytes: Uint8Array.from(found.bytes) };

const plainDue = ({ space, command: due }: DueCommand) => ({ space, command: plainCommand(due) });

const open_ = (encrypted: Uint8Array) => ({ kind: "open", encrypted });

const plain = (found: StoredCertificate | undefined) =>
  found && { n: found.n, bytes: Uint8Array.from(found.bytes), hash: Uint8Array.from(found.hash) };

function filled(length: number, byte: number): Uint8Array<ArrayBuffer> {
  return new Uint8Array(length).fill(byte);
}
