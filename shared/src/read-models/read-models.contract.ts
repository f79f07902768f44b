/** Tests how entries are projected into read models, over every `Kv` a device may run on. */
import { afterEach, describe, expect, test } from "vitest";
import type { DocumentId } from "../id/id.ts";
import { type OrderKey, orderKey } from "../crdt/order-key.ts";
import { segmentLimits } from "../chat/segment.ts";
import { DeviceLog } from "../device/device-log.ts";
import { appStore } from "./device-store.ts";
import type { Kv } from "../device/kv.ts";
import type { KvUnderTest } from "../device/kv.contract.ts";
import type { MessageRecord } from "./message-rows.ts";
import type { KeptOperation } from "../device/operation-rows.ts";
import { ReadModels } from "./read-models.ts";
import {
  advanced,
  allMessages,
  ana,
  ben,
  cleo,
  clock,
  documents,
  filled,
  membership,
  nonceOf,
  noteUpdate,
  nothingApplied,
  otherSpace,
  post,
  replica,
  space,
  TestSpace,
  textOfUpdate,
  utf8,
} from "../device/ready-entries.contract.ts";
import type { AppliedState, Operation, ReadyEntry } from "../device/store.ts";
import { testSuite } from "../device/store.contract.ts";
import type { Stamp } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import { encodeAmendment } from "../chat/amendment.ts";
import { stores } from "../device/stores.ts";
import { TestLog } from "../log/test-log.contract.ts";
import type { ProjectingStore } from "../device/projecting-store.ts";

/** A leader that applies entries in the order given. */
class Applying {
  readonly models: ReadModels;
  readonly store: ProjectingStore;
  readonly kv: Kv;
  readonly epoch: number;
  #state: AppliedState = nothingApplied;

  private constructor(kv: Kv, store: ProjectingStore, epoch: number) {
    this.kv = kv;
    this.store = store;
    this.epoch = epoch;
    this.models = new ReadModels(kv);
  }

  static async over({ kv }: KvUnderTest): Promise<Applying> {
    const store = appStore(kv, testSuite);
    return new Applying(kv, store, await store.takeLeadership());
  }

  async apply(...entries: ReadyEntry[]): Promise<void> {
    const after = advanced(this.#state, entries);
    const outcome = await this.store.apply(space, this.epoch, this.#state, entries, after);
    if (outcome !== "applied") throw new Error(`an application was ${outcome}`);
    this.#state = after;
  }
}

/** @param open a database with the stores of a device. */
export function readModelsContract(name: string, open: () => Promise<KvUnderTest>): void {
  const opened: KvUnderTest[] = [];
  const leader = async () => {
    const subject = await open();
    opened.push(subject);
    return Applying.over(subject);
  };

  describe(`${name} as the read models of a device`, () => {
    afterEach(async () => {
      for (const subject of opened.splice(0)) await subject.dispose();
    });

    describe("a channel", () => {
      test("stores each post with its author, times and log position", async () => {
        const device = await leader();
        const told = new TestSpace();
        const entry = told.write(ana, documents.channel, [post("hi", 123), post("there", 124)]);
        await device.apply(entry);
        const { messages, hasMore } = await device.models.messagesBefore(
          space,
          documents.channel,
          undefined,
          10,
        );
        const { lamport, appliedAtMs } = entry;
        const id = { replica: ana, seq: 1 };
        expect(messages).toEqual([
          { id: { ...id, index: 0 }, lamport, timeMs: 123, text: "hi", appliedAtMs },
          { id: { ...id, index: 1 }, lamport, timeMs: 124, text: "there", appliedAtMs },
        ] satisfies MessageRecord[]);
        expect(hasMore).toBe(false);
        expect(await device.models.channel(space, documents.channel)).toEqual({
          count: 2,
          newest: orderKey({ id: { ...id, index: 1 }, lamport }),
          authors: new Map([[ana, { count: 2, seqs: [1, 1] }]]),
        });
      });

      test("is sorted by Lamport time, in any arrival order", async () => {
        const device = await leader();
        const told = new TestSpace();
        const early = told.write(cleo, documents.channel, [post("early")]);
        const first = told.write(ana, documents.channel, [post("question")]);
        const answer = told.write(ben, documents.channel, [post("answer")], [ana]);
        await device.apply(first);
        await device.apply(answer);
        await device.apply(early);
        const messages = (await allMessages(device.models, documents.channel)) as MessageRecord[];
        expect(messages.map(({ text }) => text)).toEqual(["question", "early", "answer"]);
        expect(await device.models.channel(space, documents.channel)).toMatchObject({
          count: 3,
          newest: orderKey({ id: { replica: ben, seq: 1, index: 0 }, lamport: answer.lamport }),
        });
      });

      test("is empty until its first message, and excludes other channels' messages", async () => {
        const device = await leader();
        await device.apply(new TestSpace().write(ana, documents.channel, [post("hi")]));
        const { otherChannel } = documents;
        expect(await device.models.channel(space, otherChannel)).toBeUndefined();
        const none = { messages: [], hasMore: false };
        const { models } = device;
        expect(await models.messagesBefore(space, otherChannel, undefined, 9)).toEqual(none);
        expect(await models.messagesBefore(otherSpace, documents.channel, undefined, 9)).toEqual(
          none,
        );
        expect([...(await models.channels(space)).keys()]).toEqual([documents.channel]);
      });

      test("ignores malformed posts", async () => {
        const device = await leader();
        const broken: Operation = { kind: 0x30, payload: filled(3, 0xff) };
        await device.apply(new TestSpace().write(ana, documents.channel, [broken]));
        expect(await device.models.channel(space, documents.channel)).toBeUndefined();
        expect(await device.models.documents.deferred(space)).toEqual([]);
      });

      test("is read page by page in both directions, and message by message", async () => {
        const device = await leader();
        const told = new TestSpace();
        const count = 2 * segmentLimits.messagesMax + 30;
        for (let number = 0; number < count; number++) {
          const author = number % 3 === 0 ? ben : ana;
          told.write(author, documents.channel, [post(String(number))], [ana, ben]);
        }
        for (let at = 0; at < count; at += 90)
          await device.apply(...told.entries.slice(at, at + 90));
        const { models } = device;

        const backwards: MessageRecord[] = [];
        let hasMore = true;
        while (hasMore) {
          const [oldest] = backwards;
          const before = oldest && orderKey(oldest);
          const page = await models.messagesBefore(space, documents.channel, before, 50);
          hasMore = page.hasMore;
          backwards.unshift(...page.messages);
        }
        const texts = Array.from({ length: count }, (_, number) => String(number));
        expect(backwards.map(({ text }) => text)).toEqual(texts);

        const middle = backwards[count - 100];
        if (middle === undefined) throw new Error("as many as were posted");
        const from = orderKey(middle);
        const forwards = await models.messagesFrom(space, documents.channel, from, 60);
        expect(forwards.hasMore).toBe(true);
        expect(forwards.messages.map(({ text }) => text)).toEqual(
          texts.slice(count - 100, count - 40),
        );
        const rest = await models.messagesFrom(space, documents.channel, from, 100);
        expect([rest.messages.length, rest.hasMore]).toEqual([100, false]);
        expect(await models.message(space, documents.channel, from)).toEqual(middle);
        const nobody = `${from.slice(0, -2)}ff` as OrderKey;
        expect(await models.message(space, documents.channel, nobody)).toBeUndefined();
      });

      test("inserts messages into the middle of a long history", async () => {
        const device = await leader();
        const told = new TestSpace();
        // Three concurrent histories with the same Lamport times.
        for (const author of [ana, ben, cleo]) {
          for (let number = 0; number < 250; number++) {
            told.write(author, documents.channel, [post(`${number}`)]);
          }
        }
        for (let at = 0; at < 750; at += 125)
          await device.apply(...told.entries.slice(at, at + 125));
        const messages = (await allMessages(device.models, documents.channel)) as MessageRecord[];
        expect(messages.map(orderKey)).toEqual(
          told.entries
            .map(({ replica, seq, lamport }) =>
              orderKey({ id: { replica, seq, index: 0 }, lamport }),
            )
            .sort(),
        );
        const rows = await device.kv.read([stores.messages], (tx) =>
          tx.range(stores.messages, all),
        );
        expect(rows.length).toBeGreaterThan(3);
        expect(rows.length).toBeLessThan(12);
        expect(await device.models.channel(space, documents.channel)).toMatchObject({ count: 750 });
      });

      test("counts an author's messages and lists them by sequence number, even if their Lamport times are out of order", async () => {
        const device = await leader();
        const told = new TestSpace();
        const [first, second] = [post("first"), post("second")].map((said) =>
          told.write(ana, documents.channel, [said]),
        );
        if (first === undefined || second === undefined) throw new Error("two were written");
        await device.apply({ ...first, lamport: 9 });
        await device.apply({ ...second, lamport: 5 });
        const counts = await device.models.channel(space, documents.channel);
        expect(counts?.authors).toEqual(new Map([[ana, { count: 2, seqs: [1, 2] }]]));
        const together = await leader();
        await together.apply({ ...first, lamport: 9 }, { ...second, lamport: 5 });
        expect(await together.models.channel(space, documents.channel)).toEqual(counts);
      });

      test("scans for unread messages no further back than necessary", async () => {
        const device = await leader();
        const told = new TestSpace();
        told.write(ben, documents.channel, [post("the only one of ben")]);
        for (let number = 0; number < 600; number++) {
          told.write(ana, documents.channel, [post("words")], [ben]);
        }
        told.write(ben, documents.channel, [post("another")], [ana]);
        await device.apply(...told.entries);
        const ranges: string[] = [];
        const models = new ReadModels(countingRanges(device.kv, ranges));
        const unread = async (mark: [typeof ana, number][]) => {
          ranges.length = 0;
          const found = await models.unread(
            space,
            documents.channel,
            new Map(mark),
            new Set(),
            999,
          );
          return [found.messages.length, ranges.length];
        };
        expect(
          await unread([
            [ana, 600],
            [ben, 2],
          ]),
        ).toEqual([0, 0]);
        expect(
          await unread([
            [ana, 599],
            [ben, 2],
          ]),
        ).toEqual([1, 1]);
        expect(
          await unread([
            [ana, 600],
            [ben, 1],
          ]),
        ).toEqual([1, 1]);
        expect(
          await unread([
            [ana, 580],
            [ben, 2],
          ]),
        ).toEqual([20, 1]);
        // All of them, once.
        const [count, read = 0] = await unread([]);
        expect(count).toBe(602);
        const rows = await device.kv.read([stores.messages], (tx) =>
          tx.range(stores.messages, all),
        );
        expect(read).toBeLessThanOrEqual(rows.length + 1);
      });

      test("reports unread messages that are beyond the scan limit", async () => {
        const device = await leader();
        const told = new TestSpace();
        const long = "x".repeat(16_000);
        for (const author of [ben, ben, cleo]) {
          told.write(author, documents.channel, [post("early")]);
        }
        // Two long ones fill a segment.
        for (let number = 0; number < 140; number++) {
          told.write(ana, documents.channel, [post(long)], [ben, cleo]);
        }
        told.write(ben, documents.channel, [post("late")], [ana]);
        for (let at = 0; at < told.entries.length; at += 30) {
          await device.apply(...told.entries.slice(at, at + 30));
        }
        const unread = async (mark: [typeof ana, number][], countMax = 99) => {
          const { models } = device;
          const own = new Set([ana]);
          const { messages, far } = await models.unread(
            space,
            documents.channel,
            new Map(mark),
            own,
            countMax,
          );
          return [messages.map(({ text }) => text), far];
        };
        const [bens, cleos] = [
          { replica: ben, seq: 2 },
          { replica: cleo, seq: 1 },
        ];
        expect(await unread([])).toEqual([["late"], [{ replica: ben, seq: 1 }, bens, cleos]]);
        expect(await unread([[ben, 1]])).toEqual([["late"], [bens, cleos]]);
        expect(await unread([], 1)).toEqual([["late"], []]);
        expect(await unread([[ben, 3]])).toEqual([[], [cleos]]);
      });

      test("counts other people's messages after a read marker, and finds the first", async () => {
        const device = await leader();
        const told = new TestSpace();
        const all = [ana, ben, cleo];
        for (const author of [ana, ben, ana, cleo, ben, ana]) {
          told.write(author, documents.channel, [post("words")], all);
        }
        told.write(ben, documents.note, [noteUpdate("no message", 2)], all);
        told.write(ben, documents.channel, [post("last")], all);
        await device.apply(...told.entries);
        const unread = async (mark: [typeof ana, number][], countMax = 100) => {
          const found = await device.models.unread(
            space,
            documents.channel,
            new Map(mark),
            new Set([ana]),
            countMax,
          );
          const messages = await allMessages(device.models, documents.channel);
          const keys = (messages as MessageRecord[]).map(orderKey);
          const [first] = found.messages;
          return [found.messages.length, first && keys.indexOf(orderKey(first))];
        };
        expect(await unread([])).toEqual([4, 1]);
        expect(await unread([[ben, 1]])).toEqual([3, 3]);
        expect(await unread([[ben, 3]])).toEqual([2, 3]);
        expect(await unread([[cleo, 1]])).toEqual([3, 1]);
        expect(
          await unread([
            [ben, 3],
            [cleo, 1],
          ]),
        ).toEqual([1, 6]);
        expect(
          await unread([
            [ben, 4],
            [cleo, 1],
          ]),
        ).toEqual([0, undefined]);
        expect(
          await unread([
            [ben, 9],
            [cleo, 9],
          ]),
        ).toEqual([0, undefined]);
        expect(await unread([], 2)).toEqual([2, 4]);
      });
    });

    describe("a note, or the list of notes and channels,", () => {
      test("stores each edit with its author, log position, encryption nonce and timestamps", async () => {
        const device = await leader();
        const told = new TestSpace();
        told.write(ana, documents.membership, [clock(99_000)]);
        const entry = told.write(ana, documents.note, [noteUpdate("one", 1), noteUpdate("two", 1)]);
        await device.apply(...told.entries);
        const { lamport, appliedAtMs } = entry;
        const shared = { lamport, kind: 0x40, nonce: nonceOf(ana), timeMs: 99_000, appliedAtMs };
        const id = { replica: ana, seq: 2 };
        expect(await device.models.documents.document(space, documents.note)).toEqual({
          snapshot: undefined,
          pending: false,
          updates: [
            { ...shared, id: { ...id, index: 0 }, payload: noteUpdate("one", 1).payload },
            { ...shared, id: { ...id, index: 1 }, payload: noteUpdate("two", 1).payload },
          ],
          upTo: 2,
        });
        expect(await device.models.documents.document(space, documents.catalog)).toEqual({
          snapshot: undefined,
          pending: false,
          updates: [],
          upTo: 0,
        });
      });

      test("stores each edit with its own encryption nonce when an author has used two nonces", async () => {
        const device = await leader();
        const told = new TestSpace();
        const nonces = [filled(16, 0x71), filled(16, 0x72)];
        for (const nonce of nonces) {
          const entry = told.write(ana, documents.note, [noteUpdate("words")]);
          await device.apply({ ...entry, nonces: new Map([[entry.seq, nonce]]) });
        }
        const { updates } = await device.models.documents.document(space, documents.note);
        expect(updates.map(({ nonce }) => nonce)).toEqual(nonces);
        // Neither entry recorded a time.
        expect(updates.map(({ timeMs }) => timeMs)).toEqual([undefined, undefined]);
      });

      test("lists every document once, over several reads", async () => {
        const device = await leader();
        const told = new TestSpace();
        const ids = Array.from({ length: 260 }, (_, at) => at.toString(16).padStart(16, "0"));
        for (const id of ids)
          told.write(ana, id as DocumentId, [noteUpdate("words", told.distance(ana))]);
        await device.apply(...told.entries);
        const tails = await device.models.documents.tails(space);
        expect(tails.map(({ document }) => document)).toEqual(ids);
      });

      test("keeps updates in the order in which they were applied, over many rows", async () => {
        const device = await leader();
        const texts = await writeNote(device, 300, 7);
        const { updates, upTo } = await device.models.documents.document(space, documents.note);
        expect(updates.map(({ payload }) => textOfUpdate(payload))).toEqual(texts);
        expect(upTo).toBe(300);
        expect(await device.models.documents.tails(space)).toEqual([
          {
            document: documents.note,
            updates: 300,
            bytes: updates.reduce((sum, { payload }) => sum + payload.length, 0),
            upTo: 300,
            changedMs: 5_299,
            wantsSnapshot: false,
          },
        ]);
        const rows = await device.kv.read([stores.tails], (tx) => tx.range(stores.tails, all));
        expect(rows.length).toBeLessThan(10);
      });

      test("reports when it has enough updates to need a snapshot", async () => {
        const device = await leader();
        const { store, epoch, models } = device;
        await writeNote(device, 500, 100);
        const wants = async () =>
          (await models.documents.tails(space)).map((tail) => tail.wantsSnapshot);
        expect(await wants()).toEqual([true]);
        await store.replaceTail(space, epoch, documents.note, utf8("the first"), 1);
        expect(await wants()).toEqual([false]);
      });

      test("returns the updates after a given number", async () => {
        const device = await leader();
        const texts = await writeNote(device, 150, 40);
        for (const after of [0, 1, 63, 64, 65, 149, 150]) {
          const found = await device.models.documents.updatesAfter(space, documents.note, after);
          expect(found?.updates.map(({ payload }) => textOfUpdate(payload))).toEqual(
            texts.slice(after),
          );
          expect(found?.upTo).toBe(150);
        }
      });

      test("is read as a snapshot plus later updates, wherever the snapshot ends", async () => {
        for (const upTo of [1, 40, 64, 65, 128, 149, 150]) {
          const device = await leader();
          const texts = await writeNote(device, 150, 40);
          const bytes = utf8(texts.slice(0, upTo).join());
          const { store, epoch } = device;
          expect(await store.replaceTail(space, epoch, documents.note, bytes, upTo)).toBe(
            "applied",
          );
          const state = await device.models.documents.document(space, documents.note);
          expect(state.snapshot).toEqual({ bytes, upTo, vector: new Map([[ana, upTo]]) });
          expect(state.upTo).toBe(150);
          const left = state.updates.map(({ payload }) => textOfUpdate(payload));
          expect(left).toEqual(texts.slice(upTo));
          const [length] = await device.models.documents.tails(space);
          expect(length?.updates).toBe(150 - upTo);
          expect(length?.bytes).toBe(
            state.updates.reduce((sum, { payload }) => sum + payload.length, 0),
          );
          expect(
            await device.models.documents.updatesAfter(space, documents.note, upTo - 1),
          ).toBeUndefined();
          const rest = await device.models.documents.updatesAfter(space, documents.note, upTo);
          expect(rest?.updates).toEqual(state.updates);
        }
      });

      test("accepts more updates and another snapshot after a snapshot", async () => {
        const device = await leader();
        const { store, epoch, models } = device;
        const told = new TestSpace();
        const write = async (author: typeof ana, text: string) =>
          device.apply(
            told.write(author, documents.note, [noteUpdate(text, told.distance(author))]),
          );
        await write(ana, "one");
        await write(ben, "two");
        await store.replaceTail(space, epoch, documents.note, utf8("one two"), 2);
        await write(ana, "three");
        await write(ana, "four");
        expect(await store.replaceTail(space, epoch, documents.note, utf8("old"), 2)).toBe("moved");
        expect(await store.replaceTail(space, epoch, documents.note, utf8("old"), 1)).toBe("moved");
        await store.replaceTail(space, epoch, documents.note, utf8("one to three"), 3);
        const state = await models.documents.document(space, documents.note);
        expect(state.snapshot).toEqual({
          bytes: utf8("one to three"),
          upTo: 3,
          vector: new Map([
            [ana, 2],
            [ben, 1],
          ]),
        });
        expect(state.updates.map(({ payload }) => textOfUpdate(payload))).toEqual(["four"]);
        await expect(
          store.replaceTail(space, epoch, documents.note, utf8("ahead"), 5),
        ).rejects.toThrow(/snapshot 5 is beyond the last update 4/);
      });

      test("ignores edits that are malformed or have an invalid nonce reference, and keeps the valid ones", async () => {
        const device = await leader();
        const told = new TestSpace();
        told.write(ana, documents.note, [noteUpdate("fine", 0)]);
        told.write(ana, documents.note, [
          noteUpdate("to an entry that opened none", 0),
          noteUpdate("before the log", 2),
          { kind: 0x40, payload: filled(9, 0xff) },
          { kind: 0x40, payload: new Uint8Array() },
          noteUpdate("fine too", 1),
        ]);
        await device.apply(...told.entries);
        const { updates } = await device.models.documents.document(space, documents.note);
        expect(updates.map(({ payload }) => textOfUpdate(payload))).toEqual(["fine", "fine too"]);
        expect(updates.map(({ id }) => id.index)).toEqual([0, 4]);
      });

      test("has a cached view that an older view cannot overwrite", async () => {
        const device = await leader();
        const { store, epoch, models } = device;
        const model = { notes: [{ title: "Welcome" }], __proto__: null };
        expect(await models.catalog(space)).toBeUndefined();
        expect(await store.putCatalog(space, epoch, 3, model)).toBe("applied");
        expect(await store.putCatalog(space, epoch, 2, {})).toBe("moved");
        const kept = { upTo: 3, model: { notes: [{ title: "Welcome" }] } };
        expect(await models.catalog(space)).toEqual(kept);
        expect(await store.putCatalog(space, epoch, 3, { notes: [] })).toBe("applied");
        expect(await models.catalog(space)).toEqual({ upTo: 3, model: { notes: [] } });
        expect(await models.catalog(otherSpace)).toBeUndefined();
      });
    });

    describe("operations of small documents, such as the member list,", () => {
      test("are stored unchanged, in a total order", async () => {
        const device = await leader();
        const told = new TestSpace();
        const introduce = told.write(ana, documents.membership, [
          clock(50_000),
          membership(0x01, "introduce"),
          membership(0x10, "genesis"),
        ]);
        const invite = told.write(ana, documents.membership, [membership(0x11, "invite")]);
        const join = told.write(ben, documents.membership, [membership(0x13, "join")], [ana]);
        const setting = told.write(cleo, documents.membership, [membership(0x50, "setting")]);
        await device.apply(introduce, invite, join, setting);
        const kept = await device.models.documents.operations(space, documents.membership);
        const keptAs = (entry: ReadyEntry, index: number, timeMs?: number): KeptOperation => {
          const { replica, seq, lamport, hash, deps, appliedAtMs } = entry;
          const operation = entry.operations[index];
          if (operation === undefined) throw new Error(`no operation ${index}`);
          const { kind, payload } = operation;
          const id = { replica, seq, index };
          return { id, lamport, kind, payload, hash, deps, timeMs, appliedAtMs };
        };
        expect(kept).toEqual([
          keptAs(introduce, 1, 50_000),
          keptAs(introduce, 2, 50_000),
          keptAs(setting, 0),
          keptAs(invite, 0, 50_000),
          keptAs(join, 0),
        ]);
        expect(join.deps).toEqual([{ replica: ana, seq: 2 }]);
        expect(await device.models.documents.operations(space, documents.note)).toEqual([]);
      });

      test("take their time from their author's latest valid timestamp earlier in the log, if there is one", async () => {
        const device = await leader();
        const told = new TestSpace();
        await device.apply(told.write(ana, documents.membership, [membership(0x11, "a")]));
        await device.apply(told.write(ben, documents.membership, [clock(7)]));
        await device.apply(told.write(ana, documents.membership, [clock(10)]));
        await device.apply(told.write(ana, documents.membership, [membership(0x11, "b")]));
        await device.apply(
          told.write(ana, documents.membership, [
            membership(0x11, "c"),
            clock(20),
            { kind: 0x02, payload: filled(12, 0xff) },
            membership(0x11, "d"),
          ]),
        );
        const kept = await device.models.documents.operations(space, documents.membership);
        expect(kept.map(({ timeMs }) => timeMs)).toEqual([undefined, 10, 10, 20]);
        expect(await device.models.documents.clocks(space)).toEqual(
          new Map([
            [ana, 20],
            [ben, 7],
          ]),
        );
      });
    });

    test("carry the right times when many authors are applied together", async () => {
      const device = await leader();
      const told = new TestSpace();
      const many = Array.from({ length: 9 }, (_, index) => replica(index + 1));
      many.forEach((author, at) => told.write(author, documents.note, [clock(1_000 + at)]));
      await device.apply(...told.entries);
      await device.apply(
        ...many.map((author) => told.write(author, documents.membership, [membership(0x11, "a")])),
      );
      const kept = await device.models.documents.operations(space, documents.membership);
      expect(kept.map(({ timeMs }) => timeMs)).toEqual(many.map((_, at) => 1_000 + at));
    });

    test("stores edits, reactions and reply links with the message that they belong to, and pins with their channel", async () => {
      const device = await leader();
      const told = new TestSpace();
      const first = told.write(ana, documents.channel, [post("one"), post("two")]);
      told.write(ben, documents.channel, [post("far away")], [ana]);
      const message = { id: { replica: ana, seq: first.seq, index: 1 }, lamport: first.lamport };
      const ops: readonly Amendment[] = [
        { kind: "edit", message, timeMs: 9, text: "zwei" },
        { kind: "react", message, emoji: "👍" },
        { kind: "pin", message },
      ];
      const written = told.write(ana, documents.channel, ops.map(encodeAmendment));
      const answer: Amendment = { kind: "answer", message };
      const answering = told.write(ben, documents.channel, [post("?"), encodeAmendment(answer)]);
      // Malformed amendments store nothing.
      told.write(ben, documents.channel, [{ kind: 0x31, payload: filled(4, 0xff) }]);
      await device.apply(...told.entries);
      const kept = ops.map((op, index) => ({
        id: { replica: ana, seq: written.seq, index },
        lamport: written.lamport,
        op,
      }));
      const { models } = device;
      const { lamport } = first;
      const { channel } = documents;
      expect(await models.amendments(space, channel, lamport, lamport)).toEqual(kept.slice(0, 2));
      expect(await models.amendments(space, channel, lamport + 1, lamport + 1)).toEqual([]);
      expect(await models.pins(space, channel)).toEqual(kept.slice(2));
      expect(await models.pins(space, documents.otherChannel)).toEqual([]);
      const at = answering.lamport;
      const id = { replica: ben, seq: answering.seq, index: 1 };
      expect(await models.amendments(space, channel, at, at)).toEqual([
        { id, lamport: at, op: answer },
      ]);
      expect(await models.documents.deferred(space)).toEqual([]);
      expect(await models.channel(space, channel)).toMatchObject({ count: 4 });
    });

    test("finds replies by parent message", async () => {
      const device = await leader();
      const { models } = device;
      const { channel } = documents;
      const told = new TestSpace();
      const { seq, lamport } = told.write(ana, channel, [post("?")]);
      const answered = { id: { replica: ana, seq, index: 0 }, lamport };
      const answer = (message: Stamp) => encodeAmendment({ kind: "answer", message });
      const yes = told.write(ana, channel, [post("Yes"), answer(answered)]);
      // Neither is a reply: one belongs to no message, and the other's parent is not earlier.
      told.write(ana, channel, [answer(answered), post("!"), answer({ ...answered, lamport: 99 })]);
      await device.apply(...told.entries);
      const row = { id: { replica: ana, seq: yes.seq, index: 0 }, lamport: yes.lamport, answered };
      const all = () => models.answersAfter(space, channel, 0, 9);
      expect(await all()).toEqual([row]);
      expect(await models.answersAfter(space, channel, row, 9)).toEqual([]);
      const beside = (time: number) => models.besideMessages(space, channel, time, time);
      expect((await beside(lamport)).answers).toEqual([row]);
      expect((await beside(yes.lamport)).answers).toEqual([]);
    });

    describe("operations of unknown kinds", () => {
      test("are deferred and listed, with no other effect", async () => {
        const device = await leader();
        const told = new TestSpace();
        for (const kind of [0x3f, 0x4f, 0x0f, 0x99, 70_000]) {
          told.write(ana, documents.channel, [{ kind, payload: utf8(`kind ${kind}`) }]);
        }
        await device.apply(...told.entries);
        const deferred = await device.models.documents.deferred(space);
        expect(deferred.map(({ kind, document }) => [kind, document])).toEqual(
          [0x3f, 0x4f, 0x0f, 0x99, 70_000].map((kind) => [kind, documents.channel]),
        );
        expect(deferred[0]?.payload).toEqual(utf8("kind 63"));
        expect(await device.models.channel(space, documents.channel)).toBeUndefined();
        const [, ...others] = deferred;
        expect(others).toHaveLength(4);
        expect(await device.store.replayDeferred(space, device.epoch)).toBe("applied");
        expect(await device.models.documents.deferred(space)).toEqual(deferred);
      });

      test("are applied by a version that knows them, as if they had never been deferred", async () => {
        const device = await leader();
        const told = new TestSpace();
        const entries = [
          told.write(ana, documents.channel, [clock(5), post("was unknown"), post("twice")]),
          told.write(ana, documents.note, [noteUpdate("was unknown", 1)]),
          told.write(ana, documents.membership, [membership(0x17, "was unknown")]),
        ];
        const unknown = { kind: 0x99, payload: utf8("still unknown") };
        entries.push(told.write(ana, documents.note, [unknown]));
        // Their log, which provides the nonces of the writer sessions.
        const log = new TestLog(ana);
        const [first] = log.batch(1).entries;
        if (first === undefined) throw new Error("a batch of one entry has one");
        const opens = { ...first, writer: { kind: "opens" as const, nonce: nonceOf(ana) } };
        await new DeviceLog(device.kv, testSuite).append(space, [
          new TestLog(ana).batchOf([opens]),
        ]);
        // The state that a version which knew none of these kinds would have left.
        await device.apply(
          ...entries.map((entry) => ({
            ...entry,
            operations: entry.operations.map((operation) =>
              operation.kind === 0x02
                ? operation
                : { ...operation, kind: operation.kind + 0x1_0000 },
            ),
          })),
        );
        await device.kv.write([stores.deferred], "strict", async (tx) => {
          for (const { key, value } of await tx.range(stores.deferred, all)) {
            const row = value as KeptOperation;
            tx.put(stores.deferred, key, { ...row, kind: row.kind - 0x1_0000 });
          }
        });
        expect(await device.models.documents.deferred(space)).toHaveLength(5);

        expect(await device.store.replayDeferred(space, device.epoch)).toBe("applied");
        const deferred = await device.models.documents.deferred(space);
        expect(deferred.map(({ kind }) => kind)).toEqual([0x99]);
        const knowing = await leader();
        await knowing.apply(...entries);
        for (const document of Object.values(documents)) {
          const [now, asIf] = await Promise.all(
            [device, knowing].map(async ({ models }) =>
              Promise.all([
                allMessages(models, document),
                models.channel(space, document),
                models.documents.document(space, document),
                models.documents.operations(space, document),
              ]),
            ),
          );
          expect(now).toEqual(asIf);
        }
        expect(await device.store.replayDeferred(space, device.epoch)).toBe("applied");
        expect(await allMessages(device.models, documents.channel)).toHaveLength(2);
      });
    });

    test("drafts stay until they are sent or emptied", async () => {
      const { models } = await leader();
      expect(await models.draft(space, documents.channel)).toBe("");
      await models.changeDraft(space, documents.channel, () => "half a sen");
      expect(await models.draft(space, documents.channel)).toBe("half a sen");
      expect(await models.draft(space, documents.otherChannel)).toBe("");
      await models.changeDraft(space, documents.channel, () => "");
      expect(await models.draft(space, documents.channel)).toBe("");
    });
  });
}

const all = { from: Number.NEGATIVE_INFINITY, before: ["\uffff\uffff"] };

/** Wraps `kv` to record each range of messages that is read. */
const countingRanges = (kv: Kv, ranges: string[]): Kv => ({
  read: async (names, body) =>
    kv.read(names, async (tx) =>
      body({
        get: async (store, key) => tx.get(store, key),
        range: async (store, range) => {
          if (store === stores.messages) ranges.push(store);
          return tx.range(store, range);
        },
      }),
    ),
  write: async (names, durability, body) => kv.write(names, durability, body),
  close: () => kv.close(),
});

/** Applies `count` updates of a note, `batch` in one go; returns their texts. */
async function writeNote(device: Applying, count: number, batch: number): Promise<string[]> {
  const told = new TestSpace();
  const texts = Array.from(
    { length: count },
    (_, number) => `text ${number} ${"x".repeat(number % 90)}`,
  );
  for (const text of texts) {
    told.write(ana, documents.note, [noteUpdate(text, told.distance(ana))]);
  }
  for (let at = 0; at < count; at += batch) {
    await device.apply(...told.entries.slice(at, at + batch));
  }
  return texts;
}
