/** The engine without the app's projection and rules, in a space that the app also writes to. */
import { expect, it } from "vitest";
import { appStore } from "../read-models/device-store.ts";
import { ReadModels } from "../read-models/read-models.ts";
import { appProjection } from "../read-models/projection.ts";
import { DocumentReads } from "./document-reads.ts";
import { MemoryDisk } from "./memory-kv.ts";
import { ProjectingStore } from "./projecting-store.ts";
import * as installing from "./snapshot/installation.ts";
import {
  advanced,
  allMessages,
  documents,
  noteUpdate,
  nothingApplied,
  post,
  space,
  TestSpace,
  textOfUpdate,
} from "./ready-entries.contract.ts";
import { advance } from "./snapshot/checkpoint-builder.ts";
import { canonicalDigest } from "./snapshot/manifest.ts";
import {
  Checkpointer,
  openAll,
  EncryptedHistory,
  suite,
  writers,
} from "./snapshot/encrypted-history.contract.ts";
import type { Operation } from "./store.ts";
import { deviceStores } from "./stores.ts";

/** An edit of a document, followed by an entry for each operation in a channel. */
function written(...inChannel: Operation[]) {
  const story = new TestSpace();
  story.write(writers[0], documents.note, [noteUpdate("edit")]);
  for (const operation of inChannel) story.write(writers[0], documents.channel, [operation]);
  return story.entries;
}

async function appSnapshot(...inChannel: Operation[]) {
  const history = await EncryptedHistory.of(written(...inChannel));
  const app = new Checkpointer(history);
  const manifest = await app.reach(history.vector);
  const given = await openAll(app, manifest);
  const installation = { manifest, given, appliedAtMs: 9, root: [], unconfirmed: undefined };
  return { installation, manifest, ports: app.ports, target: history.vector };
}

it("a client without chat support stores note updates, and sets messages aside until the full app opens the database", async () => {
  const kv = new MemoryDisk(deviceStores).open();
  const store = new ProjectingStore(kv, suite);
  const epoch = await store.takeLeadership();
  const entries = written(post("hello"));
  await store.apply(space, epoch, nothingApplied, entries, advanced(nothingApplied, entries));
  const reads = new DocumentReads(kv);
  const { updates } = await reads.document(space, documents.note);
  expect(updates.map(({ payload }) => textOfUpdate(payload))).toEqual(["edit"]);
  expect(await reads.deferred(space)).toMatchObject([post("hello")]);

  await appStore(kv, suite).replayDeferred(space, epoch);
  expect(await allMessages(new ReadModels(kv), documents.channel)).toMatchObject([
    { text: "hello" },
  ]);
  expect(await reads.deferred(space)).toEqual([]);
});

it("a client without chat support builds the same snapshot of notes and unknown operations as the full app", async () => {
  const { manifest, ports, target } = await appSnapshot({ kind: 0x77, payload: Uint8Array.of(1) });
  const step = await advance(ports, undefined, target, 100);
  expect(step.kind === "advanced" && canonicalDigest(suite, step.manifest)).toEqual(
    canonicalDigest(suite, manifest),
  );
});

it.each([0x30, 0x31, 0x38, 0x3a])(
  "a client without chat support refuses to build a snapshot of a log with chat operation %i",
  async (kind) => {
    const { ports, target } = await appSnapshot({ ...post("hello"), kind });
    expect(await advance(ports, undefined, target, 100)).toEqual({
      kind: "damaged",
      document: documents.channel,
    });
  },
);

it("a client without chat support installs a snapshot's documents and skips its messages", async () => {
  const { installation } = await appSnapshot(post("hello"));
  const kv = new MemoryDisk(deviceStores).open();
  const store = new ProjectingStore(kv, suite);
  const epoch = await store.takeLeadership();
  expect(await store.install(space, epoch, nothingApplied, installation)).toBe("applied");
  expect((await new DocumentReads(kv).document(space, documents.note)).snapshot).toBeDefined();
  expect(await store.isPartial(space)).toBe(false);
  expect(await new ReadModels(kv).channels(space)).toEqual(new Map());
});

it("with the app's projection, `install` stores a snapshot's chat messages and `begin` deletes them", async () => {
  const { installation } = await appSnapshot(post("hello"));
  const kv = new MemoryDisk(deviceStores).open();
  const prepared = installing.prepare(suite, installation) as installing.Prepared;
  const messages = () => allMessages(new ReadModels(kv), documents.channel);
  await kv.write(installing.installedStores(appProjection), "strict", (tx) =>
    installing.install(appProjection, tx, space, prepared, 1),
  );
  expect(await messages()).toMatchObject([{ text: "hello" }]);
  await kv.write(installing.installedStores(appProjection), "strict", (tx) =>
    installing.begin(appProjection, tx, space),
  );
  expect(await messages()).toEqual([]);
});
