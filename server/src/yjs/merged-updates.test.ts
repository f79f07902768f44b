import { describe, expect, it } from "vitest";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import * as Y from "yjs";
import { encodeAsOne, MergedUpdates, batchSince } from "./merged-updates.ts";
import {
  contentOf,
  diceOf,
  documentOf,
  plainDocument,
  randomUpdates,
} from "./random-documents.contract.ts";
import { readUpdate, type Update } from "./update.ts";

const seeds = [1, 2, 3, 4, 5, 6, 7, 8];

function read(bytes: Uint8Array): Update {
  const update = readUpdate(bytes);
  if (isMalformed(update)) throw update;
  return update;
}

function merged(updates: Iterable<Uint8Array>): MergedUpdates {
  const all = new MergedUpdates();
  for (const update of updates) all.add(read(update));
  return all;
}

describe("merged updates", () => {
  it.each(seeds)("give the same document as applying them one by one (seed %i)", (seed) => {
    const updates = randomUpdates(seed);
    expect(contentOf(documentOf([merged(updates).encode()]))).toEqual(
      contentOf(documentOf(updates)),
    );
  });

  it.each(seeds)("can be added in any order, and repeatedly (seed %i)", (seed) => {
    const dice = diceOf(seed + 100);
    const updates = randomUpdates(seed, 3, 60);
    const mixed = [...updates, ...updates.slice(0, 20)]
      .map((update) => ({ update, at: dice() }))
      .sort((a, b) => a.at - b.at)
      .map(({ update }) => update);
    const doc = documentOf([merged(mixed).encode()]);
    expect(contentOf(doc)).toEqual(contentOf(documentOf(updates)));
  });

  it("give the complete text when one update fills a gap in another", () => {
    const typed: Uint8Array[] = [];
    const doc = new Y.Doc();
    doc.on("update", (update: Uint8Array) => typed.push(update));
    for (const word of ["one ", "two ", "three"]) {
      doc.getText("text").insert(doc.getText("text").length, word);
    }
    const [one, two, three] = typed.map((update) => [update]);
    const gap = Y.mergeUpdates([one, three].flatMap((each) => each ?? []));
    const all = documentOf([merged([gap, ...(two ?? [])]).encode()]);
    expect(all.getText("text").toJSON()).toBe("one two three");
  });

  it("become a single update, however many overlap", () => {
    const all = new MergedUpdates();
    const deleted = (start: number, length: number): Uint8Array =>
      new Writer().u8(1).u8(1).u8(7).varint(start).u8(0).varint(length).u8(0).finish();
    // Each update holds all of a client's later clocks. These few bytes once took minutes to merge.
    for (let start = 0; start < 20_000; start++) all.add(read(deleted(start, 1_000_000)));
    expect(Y.getState(documentOf([all.encode()]).store, 7)).toBe(1_019_999);
  });

  it("become one struct for consecutively typed text", () => {
    const doc = new Y.Doc();
    const typed: Uint8Array[] = [];
    doc.on("update", (update: Uint8Array) => typed.push(update));
    for (const letter of "einhundertdreißig 👩‍👩‍👧 und mehr, ".repeat(9)) {
      doc.getText("text").insert(doc.getText("text").length, letter);
    }
    const [run, ...more] = merged(typed).runs();
    expect(more).toEqual([]);
    expect(run?.count).toBe(1);
    expect(
      documentOf([merged(typed).encode()])
        .getText("text")
        .toJSON(),
    ).toBe(doc.getText("text").toJSON());
  });

  it("keep characters separate that were typed in different places", () => {
    const doc = plainDocument();
    const typed: Uint8Array[] = [];
    doc.on("update", (update: Uint8Array) => typed.push(update));
    const [one, other] = [doc.getText("text"), doc.getText("other")];
    for (const letter of "apart") {
      one.insert(one.length, letter);
      other.insert(other.length, letter.toUpperCase());
    }
    const read = documentOf([merged(typed).encode()]);
    expect([read.getText("text").toJSON(), read.getText("other").toJSON()]).toEqual([
      "apart",
      "APART",
    ]);
  });

  it("allow other clients to insert inside a merged struct", () => {
    const ana = new Y.Doc();
    const ben = new Y.Doc();
    const typed: Uint8Array[] = [];
    ana.on("update", (update: Uint8Array) => typed.push(update));
    for (const [at, letter] of ["a", "b", "c", "d"].entries()) {
      ana.getText("text").insert(at, letter);
      if (at === 1) Y.applyUpdate(ben, Y.encodeStateAsUpdate(ana));
    }
    ben.getText("text").insert(1, "X");
    ben.getText("text").insert(3, "Y");
    const all = documentOf([merged(typed).encode(), Y.encodeStateAsUpdate(ben)]);
    Y.applyUpdate(ana, Y.encodeStateAsUpdate(ben));
    expect(all.getText("text").toJSON()).toBe(ana.getText("text").toJSON());
  });

  it("send a partly synced client little more than it is missing", () => {
    const doc = new Y.Doc();
    const text = doc.getText("text");
    const updates: Uint8Array[] = [];
    doc.on("update", (update: Uint8Array) => updates.push(update));
    for (let line = 0; line < 3_000; line++) text.insert(0, `line ${line}\n`);
    const held = documentOf(updates.slice(0, 2_900));
    const state = Y.decodeStateVector(Y.encodeStateVector(held));
    const all = merged(updates);
    const rest = all.runs().flatMap((run) => batchSince(run, state.get(run.client) ?? 0) ?? []);
    const answer = encodeAsOne(rest, all.deletions);
    expect(answer.length).toBeLessThan(12_000);
    Y.applyUpdate(held, answer);
    expect(contentOf(held)).toEqual(contentOf(doc));
  });
});
