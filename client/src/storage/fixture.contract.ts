/**
 * Fills every store of a device using the current code, and prints its rows as text. This generated
 * the files in `fixtures/`, one for each released schema version.
 *
 *   node --input-type=module -e 'import("./client/src/storage/fixture.contract.ts").then(async (m) =>
 *     console.log(await m.fixtureText()))' > client/src/storage/fixtures/version-N.json
 */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { amendmentStores, putAmendment } from "@skein/shared/read-models/amendment-rows.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { putExpiry } from "@skein/shared/read-models/expiry-rows.ts";
import {
  dueEntries,
  putRelayErasure,
  dueRelayErasures,
} from "@skein/shared/read-models/expiry-queue.ts";
import { putFileRow } from "@skein/shared/read-models/file-rows.ts";
import { DraftFiles } from "@skein/shared/read-models/draft-files.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { Key, Kv } from "@skein/shared/device/kv.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import {
  advanced,
  ana,
  ben,
  cleo,
  documents,
  filled,
  nothingApplied,
  otherSpace,
  readAll,
  space,
  utf8,
} from "@skein/shared/device/ready-entries.contract.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { Records } from "@skein/shared/device/records.ts";
import { dump, story, testSuite } from "@skein/shared/device/store.contract.ts";
import { encodeSessions } from "@skein/shared/device/snapshot/contents.ts";
import { type Manifest, partDigest, type Stored } from "@skein/shared/device/snapshot/manifest.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import { blobId, epochId, registerName, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import {
  changeVersions,
  readStoredVersions,
  versionText,
} from "@skein/shared/read-models/version-rows.ts";
import { SearchIndexStore } from "@skein/shared/read-models/search-index-store.ts";
import { type Branch, branchIdOf } from "@skein/shared/log/branch.ts";
import type { Entry } from "@skein/shared/log/entry.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { TestLog } from "@skein/shared/log/test-log.contract.ts";
import type { ReceiptRow } from "../engine/core/receipt-rows.ts";
import { wordsOf } from "../model/search/message-scan.ts";
import type { ProjectingStore } from "@skein/shared/device/projecting-store.ts";

const receipts: ReceiptRow = {
  storedTo: 3,
  ledger: { stored: new Map(), clocks: new Map(), marks: new Map(), shown: new Map() },
};

const plainRecord = { form: 1, upgrade: (value: unknown) => value };

/** Fills an empty database deterministically. */
export async function fillDevice(kv: Kv): Promise<void> {
  const store = appStore(kv, testSuite);
  const models = new ReadModels(kv);
  const log = new TestLog(ana);
  const epoch = await store.takeLeadership();
  await store.append(space, [log.batchOf([entry(1, "opens"), entry(2, "continues")])]);
  await store.append(space, [log.batchOf([entry(3, "erased")])]);
  const base = await store.writerBase(space, ana);
  const named = new Map([[ana, 3]]);
  await store.appendOwn(space, base, [log.batchOf([entry(4, "opens")])], 9, named);
  await store.putRegisters(space, [
    {
      replica: ana,
      publicKey: log.publicKey,
      name: registerName(filled(16, 0x51)),
      number: 7,
      bodyHash: filled(32, 0x52),
      bytes: filled(200, 0x53),
    },
  ]);
  const begun = new TestLog(ben);
  begun.batchOf([entry(1, "opens"), entry(2, "continues")]);
  await store.begin(otherSpace, [begun.base(2)]);
  await store.append(otherSpace, [begun.batchOf([entry(3, "continues")])]);
  await store.append(forkedSpace, [forkedLog().slice(1, 2)]);
  const branch = forkedBranch();
  await store.split(forkedSpace, { replica: cleo, branch, into: branchIdOf(testSuite, branch) });
  await beginWithSnapshot(store, epoch);
  const shelf = new SnapshotStore(kv, snapshotSpace);
  const [held] = object.chunks;
  if (held === undefined) throw new Error("an object has a chunk");
  await shelf.put([{ id: held, bytes: new Uint8Array(60).fill(0x61) }]);
  await shelf.keep(filled(90, 0x62));
  await shelf.hold({ manifest: filled(91, 0x63), root: [held] });
  const { entries } = story();
  const after = advanced(nothingApplied, entries);
  await store.apply(space, epoch, nothingApplied, entries, after);
  await kv.write(amendmentStores, "relaxed", async (tx) => {
    for (const kind of ["delete", "pin"] as const) {
      putAmendment(tx, space, documents.channel, { ...amended, op: { kind, message: amended } });
    }
    const answering = { id: { replica: ben, seq: 3, index: 1 }, lamport: 7 };
    const op = { kind: "answer", message: amended } as const;
    putAmendment(tx, space, documents.channel, { ...answering, op });
  });
  await kv.write([stores.files], "relaxed", async (tx) => {
    putFileRow(tx, space, documents.channel, { ...amended, file: attached });
  });
  await kv.write([stores.expiries], "relaxed", async (tx) => {
    const operation = { ...amended, kind: 0x39, payload: filled(2, 1), hash: filled(32, 1) };
    const kept = { ...operation, deps: [], timeMs: undefined, appliedAtMs: 5_000 };
    putExpiry(tx, space, documents.channel, kept, { writtenMs: 4_000, days: 7 });
    putRelayErasure(tx, space, { replica: ana, seq: 3, hash: filled(32, 3), dueMs: 6_000 });
  });
  await changeVersions(kv, space, documents.note, {
    ...{ after: 0, gone: [], told: new Map(), moved: [movedLetters] },
    added: [{ ...keptVersion, text: { content: "[]", authors: [ana], letters: [[3, 0]] } }],
  });
  const files = new DeviceFileStore(kv, space);
  await files.put([{ id: fileObject.chunks[0], bytes: filled(60, 0x82).slice() }]);
  await files.keep({ object: fileObject, as: "chosen", atMs: 5_000 });
  await files.say([fileObject], 6_000);
  await store.replaceTail(space, epoch, documents.note, utf8("one, two"), 2);
  await store.putCatalog(space, epoch, 1, { notes: [{ title: "Welcome" }] });
  const words = new SearchIndexStore(kv, space);
  const said = { ...amended, atMs: 4_000, text: "Größe: https://a.test #plums", files: "a.png" };
  await words.lease(documents.channel, "one");
  await words.keep(documents.channel, "one", { from: 0, to: 5, words: wordsOf([said]) });
  await words.lease(documents.channel, "two");
  const { upTo } = await models.documents.document(space, documents.note);
  const noteWords = {
    form: 2,
    text: "one, two",
    addresses: "",
    taken: [{ from: 0, to: 3, note: undefined }],
  };
  await words.keepNotes(new Map([[documents.note, { upTo, words: noteWords }]]));
  await models.changeDraft(space, documents.channel, () => "half a sen");
  await new DraftFiles(kv, space).put(documents.channel, drafted, 7_000);
  await kv.write([stores.receipts], "relaxed", async (tx) =>
    tx.put(stores.receipts, space, receipts),
  );
  await new Records(kv, "meta", plainRecord).update("identity", () => ({ name: "Ana" }));
  await new Records(kv, "spaces", plainRecord).update(space, () => ({ name: "Home" }));
}

const movedLetters = { client: 7, clock: 3, length: 2, from: 9 };
const keptVersion = {
  ...{ key: `${ana}:1:0`, by: [ana], fromMs: 1_000, toMs: 2_000, bytes: 2 },
  vector: new Map([[ana, 1]]),
};

const fileObject = { key: filled(32, 0x81), size: 44, chunks: [blobId(filled(32, 0x83))] as const };
const preview = { width: 40, height: 30, object: fileObject };
const attached = { back: 1, standsIn: true, name: "a.png", object: fileObject, preview };

const drafted = { name: "a.png", object: fileObject, preview };

const amended = { id: { replica: ana, seq: 2, index: 1 }, lamport: 5 };

/** Creates a space with a partly loaded snapshot, with one pending part of each kind. */
async function beginWithSnapshot(store: ProjectingStore, epoch: number): Promise<void> {
  const publicKey = filled(32, 7);
  const replica = replicaIdOf(testSuite, publicKey);
  const stored = (plain: Uint8Array): Stored => ({ digest: partDigest(testSuite, plain), object });
  const sessionsPlain = encodeSessions(new Map([[replica, new Map([[1, filled(16, 1)]])]]));
  const [sessions, others] = [stored(sessionsPlain), stored(filled(9, 1))];
  const keys = [2, 3].map((seq) => orderKey({ id: { replica, seq, index: 0 }, lamport: seq }));
  const [first, second] = keys;
  if (first === undefined || second === undefined) throw new Error("two keys were made");
  const manifest: Manifest = {
    space: snapshotSpace,
    logs: [{ replica, publicKey, seq: 4, hash: filled(32, 8), timeMs: 1_000 }],
    frontier: [{ replica, seq: 4 }],
    lamport: 4,
    sessions,
    parts: [
      {
        kind: "channel",
        document: documents.channel,
        newest: second,
        authors: new Map([[replica, { count: 2, seqs: [2, 3] }]]),
        segments: [
          { first, count: 1, ...others },
          { first: second, count: 1, ...others },
        ],
      },
      { kind: "engine", document: documents.note, vector: new Map([[replica, 4]]), ...others },
      { kind: "parked", document: documents.note, ...others },
    ],
  };
  const given = new Map([[sessions, sessionsPlain]]);
  const installation = {
    manifest,
    given,
    appliedAtMs: 5_000,
    root: object.chunks,
    unconfirmed: { digest: filled(32, 0x73), author: replica },
  };
  const outcome = await store.install(snapshotSpace, epoch, nothingApplied, installation);
  if (outcome !== "applied") throw new Error(`a snapshot was ${outcome}`);
}

const snapshotSpace = spaceTag(filled(16, 0xc0));
const forkedSpace = spaceTag(filled(16, 0xf0));
const object = { key: filled(32, 0x71), size: 9, chunks: [blobId(filled(32, 0x72))] };

/** Reads all the data that schema `version` stored, independently of its storage format. */
export async function readDevice(kv: Kv, version: number): Promise<unknown> {
  const store = appStore(kv, testSuite);
  const models = new ReadModels(kv);
  return {
    heads: await store.heads(space),
    batch: await store.read(space, ana, 1, 1_000_000),
    hashes: await store.hashes(space, ana, 1, 9),
    nonces: await Promise.all([1, 2, 3, 4].map((seq) => store.sessionNonce(space, ana, seq))),
    registers: await store.registers(space),
    base: await store.writerBase(space, ana),
    models: await readAll(kv),
    draft: await models.draft(space, documents.channel),
    receipts: await kv.read([stores.receipts], (tx) => tx.get(stores.receipts, space)),
    identity: await new Records(kv, "meta", plainRecord).get("identity"),
    spaces: await new Records<SpaceTag, unknown>(kv, "spaces", plainRecord).all(),
    leader: await store.takeLeadership(),
    snapshot: {
      applied: await store.applied(snapshotSpace),
      pending: await models.documents.pending(snapshotSpace),
      page: await models.messagesBefore(snapshotSpace, documents.channel, undefined, 9),
      note: await models.documents.document(snapshotSpace, documents.note),
      chunk: await new SnapshotStore(kv, snapshotSpace).get(blobId(filled(32, 0x72))),
      checkpoint: await new SnapshotStore(kv, snapshotSpace).checkpoint(),
      held: await new SnapshotStore(kv, snapshotSpace).held(),
    },
    begun: {
      heads: await store.heads(otherSpace),
      batch: await store.read(otherSpace, ben, 3, 1_000_000),
      hashes: await store.hashes(otherSpace, ben, 2, 3),
    },
    amendments: {
      messages: await models.amendments(space, documents.channel, 5, 5),
      pins: await models.pins(space, documents.channel),
    },
    answers: await models.answersAfter(space, documents.channel, 5, 9),
    files: {
      messages: await models.files(space, documents.channel, 5, 5),
      outgoing: await new DeviceFileStore(kv, space).outgoing(),
      kept: await new DeviceFileStore(kv, space).all(),
      chunk: await new DeviceFileStore(kv, space).chunk(fileObject.chunks[0]),
    },
    expiries: await kv.read([stores.expiries], (tx) => dueEntries(tx, space, 7 * dayMs + 4_000, 9)),
    leftEntries: await dueRelayErasures(kv, space, 6_000, 9),
    draftFiles: await new DraftFiles(kv, space).of(documents.channel),
    versions: {
      kept: await readStoredVersions(kv, space, documents.note),
      text: await versionText(kv, space, documents.note, 1),
    },
    words: version >= 15 && {
      messages: await new SearchIndexStore(kv, space).stretches(documents.channel, 9, 9),
      notes: await new SearchIndexStore(kv, space).notes([documents.note]),
    },
    spares: await store.readSpares(space, ana, 4, 9),
    forked: {
      heads: await store.heads(forkedSpace),
      batch: await store.read(forkedSpace, branchIdOf(testSuite, forkedBranch()), 1, 1_000_000),
    },
  };
}

function forkedLog(): TestLog {
  const log = new TestLog(cleo);
  log.batchOf([entry(1, "opens"), entry(2, "continues")]);
  return log;
}

const forkedBranch = (): Branch => ({ signer: cleo, seq: 2, hash: forkedLog().hashAt(2) });

function entry(seq: number, kind: "opens" | "continues" | "erased"): Entry {
  return {
    epoch: epochId(filled(8, 0xe1)),
    writer:
      kind === "opens"
        ? { kind: "opens", nonce: filled(16, seq) }
        : { kind: "continues", distance: seq - 1 },
    body:
      kind === "erased"
        ? { kind: "erased", hash: filled(32, seq), length: 100 }
        : { kind: "encrypted", encrypted: filled(20 + seq, seq) },
  };
}

// Rows as text

/** Rows by store. */
export type Rows = Record<string, readonly { readonly key: Key; readonly value: unknown }[]>;

export async function fixtureText(): Promise<string> {
  const kv = new MemoryDisk(deviceStores).open();
  await fillDevice(kv);
  return JSON.stringify(asJson(await dump(kv)), undefined, 1);
}

/** JSON has no bytes, maps or undefined, so these are wrapped in objects with reserved keys. */
export function asJson(value: unknown): unknown {
  if (value === undefined) return { $: "undefined" };
  if (value instanceof Uint8Array) return { $: "bytes", hex: toHex(value) };
  if (value instanceof Map) return { $: "map", rows: asJson([...value]) };
  if (Array.isArray(value)) return value.map(asJson);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, asJson(item)]));
}

export function fromJson(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(fromJson);
  if (typeof json !== "object" || json === null) return json;
  const { $: kind, hex, rows } = json as { $?: string; hex?: string; rows?: unknown };
  if (kind === "undefined") return undefined;
  if (kind === "bytes") return fromHex(hex ?? "");
  if (kind === "map") return new Map(fromJson(rows) as [unknown, unknown][]);
  return Object.fromEntries(Object.entries(json).map(([key, item]) => [key, fromJson(item)]));
}
