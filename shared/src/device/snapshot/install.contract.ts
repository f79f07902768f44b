/** `install` and `fill` of `DeviceStore`, as tests over every `Kv` a device may run on. */
import { encodeAmendment } from "../../chat/amendment.ts";
import { orderKey } from "../../crdt/order-key.ts";
import type { Amendment } from "../../crdt/op/amendment.ts";
import { afterEach, describe, expect, test } from "vitest";
import { branchIdOf } from "../../log/branch.ts";
import { appStore } from "../../read-models/device-store.ts";
import { undo, undoneStores } from "../../read-models/erasure.ts";
import type { KvUnderTest } from "../kv.contract.ts";
import { type Durability, type Kv, KvFailure } from "../kv.ts";
import { ReadModels } from "../../read-models/read-models.ts";
import {
  advanced,
  clock,
  documents,
  filled,
  membership,
  nonceOf,
  noteUpdate,
  nothingApplied,
  otherSpace,
  post,
  space,
  TestSpace,
  utf8,
} from "../ready-entries.contract.ts";
import { dump, failing, testSuite } from "../store.contract.ts";
import type { ReadyEntry } from "../store.ts";
import { stores } from "../stores.ts";
import { encodeOperations } from "./contents.ts";
import {
  essentialsOf,
  appliedStateOf,
  encodeManifest,
  type Manifest,
  partDigest,
  type Stored,
} from "./manifest.ts";
import { Checkpointer, openAll, EncryptedHistory, writers } from "./encrypted-history.contract.ts";
import { SnapshotStore } from "./stored-snapshots.ts";

const [ana, ben, cleo] = writers;

/** Twelve messages in several segments, a note, members, and an unknown operation. */
function told(): TestSpace {
  const story = new TestSpace();
  story.write(ana, documents.membership, [clock(1_000), membership(0x10, "genesis")]);
  story.write(ben, documents.membership, [membership(0x13, "join")], [ana]);
  for (let number = 0; number < 12; number++) {
    const [author, other] = number % 2 === 0 ? [ana, ben] : [ben, ana];
    story.write(author, documents.channel, [post(`message ${number}`)], [other]);
  }
  story.write(ben, documents.note, [noteUpdate("words", 7), { kind: 0x99, payload: filled(2, 9) }]);
  return story;
}

export function installContract(name: string, open: () => Promise<KvUnderTest>): void {
  const opened: KvUnderTest[] = [];
  const freshKv = async () => {
    const subject = await open();
    opened.push(subject);
    return subject.kv;
  };
  const leading = async (kv: Kv) => {
    const store = appStore(kv, testSuite);
    return { kv, store, models: new ReadModels(kv), epoch: await store.takeLeadership() };
  };

  describe(`${name} when installing a snapshot`, () => {
    let story: TestSpace;
    let history: EncryptedHistory;
    let manifest: Manifest;
    let objects: ReadonlyMap<Stored, Uint8Array>;

    const prepared = async () => {
      story = told();
      history = await EncryptedHistory.of(story.entries);
      const checkpointer = new Checkpointer(history);
      manifest = await checkpointer.reach(history.vector);
      objects = await openAll(checkpointer, manifest);
      return leading(await freshKv());
    };
    const given = (...more: readonly Stored[]) =>
      new Map([...essentialsOf(manifest), ...more].map((each) => [each, bytesOf(each)]));
    const bytesOf = (stored: Stored): Uint8Array => {
      const bytes = objects.get(stored);
      if (bytes === undefined) throw new Error("an object that was not opened");
      return bytes;
    };
    const unconfirmed = { digest: filled(32, 0x11), author: ana };
    const installation = (from = given()) => ({
      manifest,
      given: from,
      appliedAtMs: 50,
      root: [],
      unconfirmed,
    });
    const channelPart = () => {
      const part = manifest.parts.find(({ kind }) => kind === "channel");
      if (part?.kind !== "channel") throw new Error("there is a channel");
      return part;
    };
    const enginePart = () => {
      const part = manifest.parts.find(({ kind }) => kind === "engine");
      if (part?.kind !== "engine") throw new Error("there is a note");
      return part;
    };
    const newestSegment = () => {
      const segment = channelPart().segments.at(-1);
      if (segment === undefined) throw new Error("a channel has a segment");
      return segment;
    };

    afterEach(async () => {
      for (const subject of opened.splice(0)) await subject.dispose();
    });

    test("stores the snapshot's manifest, and flags it as unconfirmed until confirm() is called", async () => {
      const { kv, store, epoch } = await prepared();
      const outcome = await store.install(space, epoch, nothingApplied, installation());
      expect(outcome).toBe("applied");
      const shelf = new SnapshotStore(kv, space);
      expect(await shelf.checkpoint()).toEqual(encodeManifest(manifest));
      expect(await shelf.held()).toEqual({ manifest: encodeManifest(manifest), root: [] });
      expect(await shelf.unconfirmed()).toEqual(unconfirmed);
      await shelf.keep(encodeManifest(manifest));
      expect(await shelf.unconfirmed()).toEqual(unconfirmed);
      await shelf.confirm();
      expect(await shelf.unconfirmed()).toBeUndefined();
      expect(await shelf.checkpoint()).toEqual(encodeManifest(manifest));
    });

    test("can report message counts, membership changes and where each log ends before the whole snapshot has downloaded", async () => {
      const { store, models, epoch } = await prepared();
      const outcome = await store.install(space, epoch, nothingApplied, installation());
      expect(outcome).toBe("applied");
      expect(await store.applied(space)).toEqual(appliedStateOf(manifest, 1));
      expect(await store.heads(space)).toEqual(
        manifest.logs.map(({ replica, publicKey, seq, hash }) => ({
          replica,
          publicKey,
          from: seq + 1,
          to: seq,
          hash,
        })),
      );
      expect(await store.sessionNonce(space, ben, 1)).toEqual(nonceOf(ben));
      expect(await store.sessionNonce(space, ben, 2)).toBeUndefined();
      expect(await models.channel(space, documents.channel)).toMatchObject({ count: 12 });
      expect(await models.documents.clocks(space)).toEqual(new Map([[ana, 1_000]]));
      const operations = await models.documents.operations(space, documents.membership);
      expect(operations.map(({ kind, appliedAtMs }) => [kind, appliedAtMs])).toEqual([
        [0x10, 50],
        [0x13, 50],
      ]);
      expect(await store.isPartial(space)).toBe(true);
      expect(await store.isPartial(otherSpace)).toBe(false);
    });

    test("reports missing parts as pending, and accepts them in any order", async () => {
      const { store, models, epoch } = await prepared();
      const segment = newestSegment();
      await store.install(space, epoch, nothingApplied, installation(given(segment)));
      const { channel, note } = documents;
      const page = await models.messagesBefore(space, channel, undefined, 50);
      expect(page.messages).toHaveLength(segment.count);
      const older = channelPart().segments.at(-2);
      expect(page).toMatchObject({ hasMore: true, pending: older?.first });
      const { pending, snapshot } = await models.documents.document(space, note);
      expect([pending, snapshot]).toEqual([true, undefined]);

      const parts = await models.documents.pending(space);
      expect(parts.map(({ row }) => row.kind).sort()).toEqual([
        "engine",
        "parked",
        ...channelPart()
          .segments.slice(1)
          .map(() => "segment"),
      ]);
      for (const part of [...parts].reverse()) {
        const stored = [...objects].find(
          ([{ digest }]) => digest.join() === part.row.digest.join(),
        );
        const bytes = stored?.[1] ?? new Uint8Array();
        expect(await store.fill(space, epoch, part, bytes, 60)).toBe("applied");
        expect(await store.fill(space, epoch, part, bytes, 61)).toBe("moved");
      }
      expect(await models.documents.pending(space)).toEqual([]);
      expect(await store.isPartial(space)).toBe(false);
      const whole = await models.messagesBefore(space, channel, undefined, 50);
      expect(whole).toMatchObject({ hasMore: false, pending: undefined });
      expect(whole.messages.map(({ text }) => text)).toEqual(
        Array.from({ length: 12 }, (_, number) => `message ${number}`),
      );
      const { vector } = enginePart();
      const state = await models.documents.document(space, note);
      const bytes = bytesOf(enginePart());
      expect(state).toEqual({
        snapshot: { bytes, upTo: 1, vector },
        updates: [],
        upTo: 1,
        pending: false,
      });
      const [deferred] = await models.documents.deferred(space);
      expect(deferred).toMatchObject({ kind: 0x99, payload: filled(2, 9), appliedAtMs: 60 });
    });

    test("rejects bytes that do not match the manifest", async () => {
      const { kv, store, models, epoch } = await prepared();
      const segment = newestSegment();
      const [first] = channelPart().segments;
      if (first === undefined) throw new Error("a channel has a segment");
      const wrong = given(segment).set(segment, bytesOf(first));
      const before = await dump(kv);
      expect(await store.install(space, epoch, nothingApplied, installation(wrong))).toBe(
        "refused",
      );
      const noMembers = given();
      for (const [each] of noMembers) if (each !== manifest.sessions) noMembers.delete(each);
      await expect(
        store.install(space, epoch, nothingApplied, installation(noMembers)),
      ).rejects.toThrow(/essential/);
      expect(await dump(kv)).toEqual(before);

      await store.install(space, epoch, nothingApplied, installation());
      const installed = await dump(kv);
      const part = (await models.documents.pending(space)).find(
        ({ row }) => row.kind === "segment",
      );
      if (part === undefined) throw new Error("a segment is pending");
      expect(await store.fill(space, epoch, part, bytesOf(segment), 1)).toBe("refused");
      expect(await store.fill(space, epoch, part, new Uint8Array(), 1)).toBe("refused");
      expect(await dump(kv)).toEqual(installed);
    });

    test("rejects a malformed object even if its hash matches", async () => {
      const { store, epoch } = await prepared();
      const members = manifest.parts.find(({ kind }) => kind === "operations");
      if (members?.kind !== "operations") throw new Error("there are members");
      const cut = bytesOf(members).slice(0, -1);
      const lie = { ...members, digest: partDigest(testSuite, cut) };
      const parts = manifest.parts.map((part) => (part === members ? lie : part));
      const lying = { ...manifest, parts };
      const bytes = new Map<Stored, Uint8Array>([
        [manifest.sessions, bytesOf(manifest.sessions)],
        [lie, cut],
      ]);
      const outcome = store.install(space, epoch, nothingApplied, {
        manifest: lying,
        given: bytes,
        appliedAtMs: 1,
        root: [],
        unconfirmed,
      });
      expect(await outcome).toBe("refused");
    });

    test("rejects it if a page of messages holds the messages of a different page", async () => {
      const { store, epoch } = await prepared();
      const channel = channelPart();
      const [first, second] = channel.segments;
      if (first === undefined || second === undefined) throw new Error("there are segments");
      const late = { ...first, digest: second.digest, object: second.object };
      const early = { ...second, digest: first.digest, object: first.object };
      const lies = [
        [{ ...late, count: second.count }, second],
        [{ ...late, count: second.count, first: second.first }, second],
        [{ ...early, count: first.count }, first],
      ] as const;
      for (const [lie, content] of lies) {
        const segments = channel.segments.map((segment) =>
          segment === (content === second ? first : second) ? lie : segment,
        );
        const parts = manifest.parts.map((part) =>
          part === channel ? { ...channel, segments } : part,
        );
        const bytes = given().set(lie, bytesOf(content));
        const from = { ...installation(bytes), manifest: { ...manifest, parts } };
        expect(await store.install(space, epoch, nothingApplied, from)).toBe("refused");
      }
    });

    test("counts messages that are still downloading as unread, but does not return them", async () => {
      const { store, models, epoch } = await prepared();
      const segment = newestSegment();
      await store.install(space, epoch, nothingApplied, installation(given(segment)));
      const unread = async () =>
        models.unread(space, documents.channel, new Map([[ana, 9]]), new Set(), 50);
      const here = await unread();
      expect(here.coming).toBeGreaterThan(0);
      expect(here.messages.length + here.coming).toBe(6);
      const late = story.write(cleo, documents.channel, [post("from long ago")]);
      const state = await store.applied(space);
      await store.apply(space, epoch, state, [late], advanced(state, [late]));
      const { messages, coming } = await unread();
      expect(messages.length + coming).toBe(7);
      expect(messages.every((message) => orderKey(message) >= segment.first)).toBe(true);
      const page = await models.messagesBefore(space, documents.channel, undefined, 50);
      expect(page.messages.map(({ text }) => text)).not.toContain("from long ago");
    });

    test("still counts a channel's messages that are not downloaded yet after its only local message expires", async () => {
      const { kv, store, models, epoch } = await prepared();
      await store.install(space, epoch, nothingApplied, installation());
      const before = await models.channel(space, documents.channel);
      expect(before?.count).toBe(12);
      const late = story.write(cleo, documents.channel, [post("for a day")]);
      const state = await store.applied(space);
      await store.apply(space, epoch, state, [late], advanced(state, [late]));
      const { lamport, operations } = late;
      const plain = { deps: [], lamport, document: documents.channel, operations };
      await kv.write(undoneStores, "strict", (tx) => undo(tx, space, late, plain));
      expect(await models.channel(space, documents.channel)).toMatchObject({ count: 12 });
    });

    test("changes nothing if another tab has become the leader or the stored state has changed meanwhile", async () => {
      const { kv, store, epoch, models } = await prepared();
      const next = await store.takeLeadership();
      const before = await dump(kv);
      expect(await store.install(space, epoch, nothingApplied, installation())).toBe("fenced");
      const other = { ...nothingApplied, version: 7 };
      expect(await store.install(space, next, other, installation())).toBe("moved");
      expect(await dump(kv)).toEqual(before);
      expect(await store.install(space, next, nothingApplied, installation())).toBe("applied");
      expect(await store.install(space, next, nothingApplied, installation())).toBe("moved");
      const [part] = await models.documents.pending(space);
      if (part === undefined) throw new Error("something is pending");
      expect(await store.fill(space, epoch, part, new Uint8Array(), 1)).toBe("fenced");
    });

    test("commits durably, and changes nothing on failure", async () => {
      await prepared();
      const kv = await freshKv();
      const durabilities: Durability[] = [];
      const limit = { writes: Number.POSITIVE_INFINITY, kind: "quota" as const };
      const noting: Kv = {
        read: async (names, body) => kv.read(names, body),
        write: async (names, durability, body) => {
          durabilities.push(durability);
          return failing(kv, limit).write(names, durability, body);
        },
        close: () => kv.close(),
      };
      const { store, epoch } = await leading(noting);
      const before = await dump(kv);
      const install = async () => store.install(space, epoch, nothingApplied, installation());
      // Fails the transaction at several of its writes, from the first to the last.
      for (const writes of [0, 3, 8, 12, 16]) {
        limit.writes = writes;
        await expect(install()).rejects.toBeInstanceOf(KvFailure);
        expect(await dump(kv)).toEqual(before);
      }
      limit.writes = Number.POSITIVE_INFINITY;
      durabilities.length = 0;
      expect(await install()).toBe("applied");
      expect(durabilities).toEqual(["strict"]);
    });

    test("keeps log entries that are newer than the snapshot, and applies them on top", async () => {
      const { store, models, epoch } = await prepared();
      const more = [
        story.write(ana, documents.channel, [post("later")], [ben]),
        story.write(ana, documents.note, [noteUpdate("more", 8)], [ben]),
        story.write(cleo, documents.channel, [post("a newcomer")]),
      ];
      for (const entry of more) await history.add(entry);
      await store.append(space, history.batches);
      const own = await store.writerBase(space, ana);
      await models.changeDraft(space, documents.channel, () => "half a sen");
      // Everything was applied here, and the note was open.
      const applied = advanced(nothingApplied, encrypted(story.entries));
      await store.apply(space, epoch, nothingApplied, encrypted(story.entries), applied);
      const { upTo } = await models.documents.document(space, documents.note);

      expect(await store.install(space, epoch, applied, installation())).toBe("applied");
      const state = await store.applied(space);
      const begun = appliedStateOf(manifest, applied.version + 1);
      const { frontier, lamport } = applied;
      // An entry written before reapplying finishes is ordered after everything that had been
      // applied.
      expect(state).toEqual({ ...begun, frontier: [...begun.frontier, ...frontier], lamport });
      const heads = await store.heads(space);
      expect(heads.find(({ replica }) => replica === ana)).toEqual({ ...own.head, from: 8 });
      expect(heads.find(({ replica }) => replica === cleo)).toMatchObject({ from: 1, to: 1 });
      expect(await store.read(space, ana, 8, 1_000_000)).toMatchObject({ first: 8 });
      expect(await models.draft(space, documents.channel)).toBe("half a sen");

      await store.apply(space, epoch, state, encrypted(more), advanced(state, encrypted(more)));
      expect(await models.channel(space, documents.channel)).toMatchObject({ count: 14 });
      // A tab with the note open is told to reload it, and then to wait for its snapshot.
      expect(await models.documents.updatesAfter(space, documents.note, upTo)).toBeUndefined();
      const note = await models.documents.document(space, documents.note);
      expect(note).toMatchObject({ pending: true, upTo: upTo + 2 });
      expect(note.updates).toHaveLength(1);
      const lost = utf8("without what is to come");
      const replaced = await store.replaceTail(space, epoch, documents.note, lost, note.upTo);
      expect(replaced).toBe("moved");
    });

    test("does not restart the numbering of a document's updates, even if the snapshot lacks that document", async () => {
      const { store, models, epoch } = await prepared();
      const more = story.write(cleo, documents.catalog, [noteUpdate("beyond")]);
      await history.add(more);
      const applied = advanced(nothingApplied, encrypted(story.entries));
      await store.apply(space, epoch, nothingApplied, encrypted(story.entries), applied);
      await store.install(space, epoch, applied, installation());
      const state = await store.applied(space);
      await store.apply(space, epoch, state, encrypted([more]), advanced(state, encrypted([more])));
      expect(await models.documents.updatesAfter(space, documents.catalog, 1)).toBeUndefined();
      const { snapshot, updates, upTo, pending } = await models.documents.document(
        space,
        documents.catalog,
      );
      expect([snapshot, updates.length, upTo, pending]).toEqual([undefined, 1, 3, false]);
    });

    test("does not request compaction of a document whose snapshot is still downloading", async () => {
      const { store, models, epoch } = await prepared();
      await store.install(space, epoch, nothingApplied, installation());
      const more = Array.from({ length: 500 }, () =>
        story.write(ben, documents.note, [noteUpdate("x", story.distance(ben))]),
      );
      const state = await store.applied(space);
      await store.apply(space, epoch, state, more, advanced(state, more));
      const length = async () =>
        (await models.documents.tails(space)).find(({ document }) => document === documents.note);
      expect(await length()).toMatchObject({ updates: 500, wantsSnapshot: false });
      const part = (await models.documents.pending(space)).find(({ row }) => row.kind === "engine");
      if (part === undefined) throw new Error("the note is pending");
      await store.fill(space, epoch, part, bytesOf(enginePart()), 1);
      expect(await length()).toMatchObject({ updates: 500, wantsSnapshot: true });
      expect(await models.documents.document(space, documents.note)).toMatchObject({
        snapshot: { upTo: 1 },
        upTo: 501,
      });
    });

    test("changes nothing if a local log conflicts with the snapshot", async () => {
      const { kv, store, epoch } = await prepared();
      const other = new TestSpace();
      for (let at = 0; at < 9; at++) other.write(ben, documents.channel, [post(`other ${at}`)]);
      const fork = await EncryptedHistory.of(other.entries);
      await store.append(space, fork.batches);
      const before = await dump(kv);
      expect(await store.install(space, epoch, nothingApplied, installation())).toBe("forked");
      expect(await dump(kv)).toEqual(before);
    });

    test("reports a fork and changes nothing if the snapshot includes entries that this device has split off into another log", async () => {
      const { kv, store, epoch } = await prepared();
      await store.append(space, history.batches);
      const [hash] = await store.hashes(space, ben, 1, 1);
      if (hash === undefined) throw new Error("ben has written");
      const branch = { signer: ben, seq: 1, hash };
      await store.split(space, { replica: ben, branch, into: branchIdOf(testSuite, branch) });
      const before = await dump(kv);
      expect(await store.install(space, epoch, nothingApplied, installation())).toBe("forked");
      expect(await dump(kv)).toEqual(before);
    });

    test("refuses to split a forked log if that would discard entries that this device wrote", async () => {
      const { store, epoch } = await prepared();
      await store.append(space, history.batches);
      const own = (await store.heads(space)).find(({ replica }) => replica === ben);
      const [hash] = await store.hashes(space, ben, 1, 1);
      if (own === undefined || hash === undefined) throw new Error("ben has written");
      const branch = { signer: ben, seq: 1, hash };
      const into = branchIdOf(testSuite, branch);
      const { publicKey, to } = own;
      const base = { replica: into, publicKey, branch, seq: to + 3, hash: filled(32, 5) };
      await store.begin(space, [base]);
      const takeApart = (isOwn: boolean) =>
        store.takeApart(space, epoch, nothingApplied, { replica: ben, branch, into }, isOwn);
      expect(await takeApart(true)).toEqual({ kind: "moved" });
      expect(await store.heads(space)).toContainEqual(own);
      expect(await takeApart(false)).toMatchObject({ kind: "split", branch: { from: to + 4 } });
    });

    test("applies a message and its edit that an older app put in the snapshot as unknown operations", async () => {
      const { kv, store, models, epoch } = await prepared();
      const deferred = manifest.parts.find(({ kind }) => kind === "parked");
      if (deferred?.kind !== "parked") throw new Error("something is deferred");
      // The snapshot as a version without posts would have built it.
      const operation = {
        id: { replica: cleo, seq: 1, index: 0 },
        lamport: 1,
        ...post("unknown once"),
        hash: filled(32, 1),
        deps: [],
        timeMs: undefined,
      };
      // Amendments always stay in the deferred part, because older versions do not know them.
      const { id, lamport } = operation;
      const edit: Amendment = { kind: "edit", message: { id, lamport }, timeMs: 3, text: "known" };
      const later = { id: { ...id, seq: 2 }, lamport: 2 };
      const bytes = encodeOperations([
        operation,
        { ...operation, ...later, ...encodeAmendment(edit) },
      ]);
      const older = { ...deferred, digest: partDigest(testSuite, bytes) };
      const parts = manifest.parts.map((part) => (part === deferred ? older : part));
      const from = { ...installation(), manifest: { ...manifest, parts } };
      expect(await store.install(space, epoch, nothingApplied, from)).toBe("applied");
      const part = (await models.documents.pending(space)).find(({ row }) => row.kind === "parked");
      if (part === undefined) throw new Error("what was deferred is pending");
      expect(await store.fill(space, epoch, part, bytes, 5)).toBe("applied");
      expect(await models.documents.deferred(space)).toEqual([]);
      const { messages } = await models.messagesFrom(space, part.document, "" as never, 9);
      expect(messages.map(({ text }) => text)).toEqual(["unknown once"]);
      expect(await models.amendments(space, part.document, 1, 1)).toEqual([{ ...later, op: edit }]);
      const rows = await kv.read([stores.deferred], (tx) =>
        tx.range(stores.deferred, { from: [space], before: [`${space}\0`] }),
      );
      expect(rows).toEqual([]);
    });

    const encrypted = (entries: readonly ReadyEntry[]) =>
      entries.map((entry) => history.encrypted(entry));
  });
}
