import { describe, expect, it } from "vitest";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import * as Y from "yjs";
import { CacheBudget } from "./cache-budget.ts";
import { compact } from "./compaction.ts";
import { MergedUpdates } from "./merged-updates.ts";
import { readMessage } from "./protocol.ts";
import {
  contentOf,
  documentOf,
  plainDocument,
  randomUpdates,
} from "./random-documents.contract.ts";
import { RoomDocument } from "./room-document.ts";
import type { StoredSnapshot } from "../store/yjs-store.ts";
import { readUpdate, type Update } from "./update.ts";

function read(bytes: Uint8Array): Update {
  const update = readUpdate(bytes);
  if (isMalformed(update)) throw update;
  return update;
}

/** A document whose store holds `stored`. */
function held(stored?: StoredSnapshot, cacheBytes = 1_000_000): RoomDocument {
  const cache = new CacheBudget(cacheBytes);
  return new RoomDocument({ cache, readSnapshot: async () => stored });
}

const snapshotOf = async (
  updates: readonly Uint8Array[],
  last: number,
): Promise<StoredSnapshot> => {
  const { snapshot } = await compact({ snapshot: undefined, updates, throughDocument: true });
  return { last, bytes: snapshot };
};

/** Sends `doc` its missing updates, and returns their size in bytes. */
async function bring(document: RoomDocument, doc: Y.Doc): Promise<number> {
  const vector = Y.encodeStateVector(doc);
  const answer = await document.answer(vector, Y.decodeStateVector(vector));
  const message = readMessage(answer);
  if (isMalformed(message) || message.type !== "update") throw new Error("no update");
  Y.applyUpdate(doc, message.update);
  return answer.length;
}

describe("a room's document", () => {
  it.each([1, 2, 3, 4])("brings a client up to date from any state (seed %i)", async (seed) => {
    const updates = randomUpdates(seed, 3, 120);
    const third = Math.floor(updates.length / 3);
    const document = held();
    await document.replace(await snapshotOf(updates.slice(0, third * 2), third * 2));
    for (const update of updates.slice(third * 2)) document.add(read(update));
    for (const count of [0, third, third * 2 + 5, updates.length]) {
      const doc = documentOf(updates.slice(0, count));
      await bring(document, doc);
      expect(contentOf(doc)).toEqual(contentOf(documentOf(updates)));
    }
  });

  it("sends few bytes to an almost synced client, even from a snapshot", async () => {
    const doc = plainDocument();
    const updates: Uint8Array[] = [];
    doc.on("update", (update: Uint8Array) => updates.push(update));
    for (let line = 0; line < 3_000; line++) doc.getText("text").insert(0, `line ${line}\n`);
    const document = held();
    await document.replace(await snapshotOf(updates, updates.length));
    const away = documentOf(updates.slice(0, -10));
    expect(await bring(document, away)).toBeLessThan(12_000);
    expect(contentOf(away)).toEqual(contentOf(doc));
    expect(await bring(document, away)).toBeLessThan(10);
  });

  it("recognises deletions that are in its snapshot", async () => {
    const doc = plainDocument();
    doc.getText("text").insert(0, "gone");
    doc.getText("text").delete(1, 2);
    const whole = Y.encodeStateAsUpdate(doc);
    const document = held();
    await document.replace(await snapshotOf([whole], 1));
    expect(document.isNews(read(whole))).toBe(false);
    expect(document.isBehind).toBe(false);
  });

  it("does not rebroadcast known content when only a deletion in the update is new", () => {
    const doc = plainDocument();
    doc.getText("text").insert(0, "known");
    const document = held();
    const known = read(Y.encodeStateAsUpdate(doc));
    expect(document.add(known)).toBe(known);
    doc.getText("text").delete(1, 2);
    const whole = read(Y.encodeStateAsUpdate(doc));
    expect(document.add(whole)).toEqual({ structs: [], deletions: whole.deletions });
    doc.getText("text").insert(3, "!");
    const [run] = document.add(read(Y.encodeStateAsUpdate(doc))).structs;
    expect([run?.start, run?.end]).toEqual([5, 6]);
  });

  it("leaves a gap for a missing update until it arrives", async () => {
    const doc = plainDocument();
    const updates: Uint8Array[] = [];
    doc.on("update", (update: Uint8Array) => updates.push(update));
    for (const [at, word] of ["one ", "two ", "three "].entries()) {
      doc.getText("text").insert(0, `${word}${at}`);
    }
    const [first, second, third] = updates.map(read);
    if (!first || !second || !third) throw new Error("three updates");
    const document = held();
    document.add(first);
    document.add(third);
    const early = plainDocument();
    await bring(document, early);
    expect(early.getText("text").toJSON()).toBe("one 0");
    document.add(second);
    await bring(document, early);
    expect(contentOf(early)).toEqual(contentOf(doc));
  });

  it("keeps its response cache under 300 KB after 1,000 different sync requests for 100 KB of text", () => {
    const cache = new CacheBudget(1);
    const document = new RoomDocument({ cache, readSnapshot: async () => undefined });
    const doc = new Y.Doc();
    doc.getText("text").insert(0, "x".repeat(100_000));
    document.add(read(Y.encodeStateAsUpdate(doc)));
    for (let client = 0; client < 1_000; client++) {
      const state = new Map([[client, 1]]);
      void document.answer(Y.encodeStateVector(state), state);
    }
    expect(cache.bytes).toBeLessThan(300_000);
  });

  it("keeps unsaved updates during compaction", async () => {
    const updates = randomUpdates(7, 2, 60);
    const half = updates.length >>> 1;
    const document = held();
    const unsaved = new MergedUpdates();
    for (const [at, update] of updates.entries()) {
      document.add(read(update));
      if (at >= half) unsaved.add(read(update));
    }
    const done = document.compacting([unsaved]);
    await done(await snapshotOf(updates.slice(0, half), half));
    const doc = plainDocument();
    await bring(document, doc);
    expect(contentOf(doc)).toEqual(contentOf(documentOf(updates)));
  });

  it("is complete after a failed compaction", async () => {
    const updates = randomUpdates(8, 2, 60);
    const document = held();
    for (const update of updates.slice(0, 20)) document.add(read(update));
    const done = document.compacting([]);
    for (const update of updates.slice(20, 40)) document.add(read(update));
    await done();
    for (const update of updates.slice(40)) document.add(read(update));
    const doc = plainDocument();
    await bring(document, doc);
    expect(contentOf(doc)).toEqual(contentOf(documentOf(updates)));
  });

  it("sends a client the full content when a new snapshot is made while the previous one is still loading", async () => {
    const updates = randomUpdates(9, 2, 60);
    const half = updates.length >>> 1;
    const [older, newer] = [
      await snapshotOf(updates.slice(0, half), half),
      await snapshotOf(updates, updates.length),
    ];
    const reading = Promise.withResolvers<StoredSnapshot>();
    const document = new RoomDocument({
      cache: new CacheBudget(0),
      readSnapshot: () => reading.promise,
    });
    await document.replace(older);
    for (const update of updates.slice(half)) document.add(read(update));
    document.forget();
    const doc = plainDocument();
    const brought = bring(document, doc);
    await document.compacting([])(newer);
    reading.resolve(older);
    await brought;
    expect(contentOf(doc)).toEqual(contentOf(documentOf(updates)));
  });
});
