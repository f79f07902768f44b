/** The contract of `store.ts`, as tests that every store of Yjs rooms must pass. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { roomBytes, type StoredRoom, type YjsStore } from "./yjs-store.ts";

export interface YjsStoreUnderTest {
  readonly store: YjsStore;
  /** Reopens the store as after a crash. Undefined for a store that is not durable. */
  readonly reopen: (() => Promise<YjsStore>) | undefined;
  readonly dispose: () => Promise<void>;
}

const bytesMax = 1_000;
const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);
/** Converts bytes to numbers, because a store may return any kind of view. */
const plain = ({ snapshot, updates, last }: StoredRoom) => ({
  snapshot: snapshot && { last: snapshot.last, bytes: [...snapshot.bytes] },
  updates: updates.map((update) => [...update]),
  last,
});

export function yjsStoreContract(name: string, open: () => Promise<YjsStoreUnderTest>): void {
  describe(`${name} as a store of Yjs rooms`, () => {
    let subject: YjsStoreUnderTest;
    let store: YjsStore;
    let rooms = 0;
    /** The tests share one store, and each uses its own rooms. */
    const newRoom = (): string => `room ${rooms++}/ä`;
    beforeAll(async () => {
      subject = await open();
      ({ store } = subject);
    });
    afterAll(() => subject.dispose());

    test("returns nothing for a room that was never written to", async () => {
      const a = newRoom();
      const room = await store.read(a, 0);
      expect({ ...plain(room), bytes: room.bytes }).toEqual({
        ...{ snapshot: undefined, updates: [], last: 0, bytes: 0 },
      });
    });

    test("numbers the updates of each room from 1, in the order they came", async () => {
      const a = newRoom();
      const b = newRoom();
      const answers = await store.append(
        [
          { room: a, updates: [bytes(1), bytes(2)] },
          { room: b, updates: [bytes(7)] },
        ],
        bytesMax,
      );
      expect(answers).toEqual([2, 1]);
      expect(await store.append([{ room: a, updates: [bytes(3)] }], bytesMax)).toEqual([3]);
      expect(plain(await store.read(a, 0))).toMatchObject({ updates: [[1], [2], [3]], last: 3 });
      expect(plain(await store.read(b, 0))).toMatchObject({ updates: [[7]], last: 1 });
    });

    test("reads the updates after a given number", async () => {
      const a = newRoom();
      await store.append([{ room: a, updates: [bytes(1), bytes(2), bytes(3)] }], bytesMax);
      expect(plain(await store.read(a, 2))).toMatchObject({ updates: [[3]], last: 3 });
      expect(plain(await store.read(a, 3))).toMatchObject({ updates: [], last: 3 });
    });

    test("rejects a write that would make a room too large, and stores other rooms' writes", async () => {
      const a = newRoom();
      const c = newRoom();
      await store.append([{ room: a, updates: [new Uint8Array(600)] }], bytesMax);
      const batches = [a, newRoom()].map((room) => ({
        room,
        updates: [new Uint8Array(200), new Uint8Array(201)],
      }));
      expect(await store.append(batches, bytesMax)).toEqual(["full", 2]);
      expect(await store.append([{ room: c, updates: [new Uint8Array(1_001)] }], bytesMax)).toEqual(
        ["full"],
      );
      expect((await store.read(a, 0)).last).toBe(1);
      expect(await store.read(c, 0)).toMatchObject({ last: 0, bytes: 0 });
    });

    test("replaces stored updates with a snapshot", async () => {
      const a = newRoom();
      await store.append([{ room: a, updates: [bytes(1), bytes(2), bytes(3)] }], bytesMax);
      expect(await store.compact(a, { last: 2, bytes: bytes(12) }, 0)).toBe(true);
      const snapshot = { last: 2, bytes: [12] };
      expect(plain(await store.read(a, 0))).toEqual({ snapshot, updates: [[3]], last: 3 });
      expect(plain(await store.read(a, 1))).toEqual({ snapshot, updates: [[3]], last: 3 });
      expect(plain(await store.read(a, 2))).toEqual({
        ...{ snapshot: undefined, updates: [[3]], last: 3 },
      });
      expect(await store.append([{ room: a, updates: [bytes(4)] }], bytesMax)).toEqual([4]);
    });

    test("rejects a snapshot of a room if another snapshot was stored since the caller read the room", async () => {
      const a = newRoom();
      await store.append([{ room: a, updates: [bytes(1), bytes(2)] }], bytesMax);
      expect(await store.compact(a, { last: 1, bytes: bytes(11) }, 0)).toBe(true);
      expect(await store.compact(a, { last: 2, bytes: bytes(12) }, 0)).toBe(false);
      expect(plain(await store.read(a, 0))).toEqual({
        ...{ snapshot: { last: 1, bytes: [11] }, updates: [[2]], last: 2 },
      });
      expect(await store.compact(a, { last: 2, bytes: bytes(12) }, 1)).toBe(true);
      expect(await store.compact("unheard of", { last: 1, bytes: bytes(1) }, 0)).toBe(false);
    });

    test("counts a room's size without the updates that a snapshot replaced", async () => {
      const a = newRoom();
      await store.append([{ room: a, updates: [new Uint8Array(300), bytes(1)] }], bytesMax);
      expect((await store.read(a, 0)).bytes).toBe(301);
      await store.compact(a, { last: 1, bytes: new Uint8Array(20) }, 0);
      expect((await store.read(a, 0)).bytes).toBe(21);
      await store.compact(a, { last: 2, bytes: new Uint8Array(30) }, 1);
      expect((await store.read(a, 0)).bytes).toBe(30);
    });

    test("reports total storage as the bytes of all rooms plus a fixed amount per room", async () => {
      const before = await store.total();
      const a = newRoom();
      await store.append([{ room: a, updates: [new Uint8Array(300), bytes(1)] }], bytesMax);
      await store.append([{ room: newRoom(), updates: [bytes(1)] }], bytesMax);
      expect((await store.total()) - before).toBe(302 + 2 * roomBytes);
      await store.compact(a, { last: 2, bytes: new Uint8Array(20) }, 0);
      expect((await store.total()) - before).toBe(21 + 2 * roomBytes);
    });

    test("loses no acknowledged write", async () => {
      const { reopen } = subject;
      if (reopen === undefined) return;
      const a = newRoom();
      await store.append([{ room: a, updates: [bytes(1), bytes(2)] }], bytesMax);
      await store.compact(a, { last: 1, bytes: bytes(11) }, 0);
      const again = await reopen();
      expect(plain(await again.read(a, 0))).toEqual({
        ...{ snapshot: { last: 1, bytes: [11] }, updates: [[2]], last: 2 },
      });
    });
  });
}
