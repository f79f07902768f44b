import { describe, expect, it } from "vitest";
import { Writer } from "@skein/shared/bytes/writer.ts";
import * as Y from "yjs";
import { compact } from "./compaction.ts";
import { Deletions } from "./deletions.ts";
import { encodeAsOne } from "./merged-updates.ts";
import {
  contentOf,
  documentOf,
  plainDocument,
  randomUpdates,
} from "./random-documents.contract.ts";
import { decodeSnapshot } from "./snapshot.ts";

const compacted = async (
  updates: readonly Uint8Array[],
  snapshot?: Uint8Array,
  throughDocument = true,
) => compact({ snapshot, updates, throughDocument });

async function documentIn(snapshot: Uint8Array): Promise<Y.Doc> {
  const { runs, deletions } = await decodeSnapshot(snapshot);
  return documentOf([encodeAsOne(runs, deletions)]);
}

describe("a compacted document", () => {
  it.each([1, 2, 3])(
    "equals the result of its updates, also when compacted in steps (seed %i)",
    async (seed) => {
      const updates = randomUpdates(seed, 3, 150);
      const half = updates.length >>> 1;
      const first = await compacted(updates.slice(0, half));
      const second = await compacted(updates.slice(half), first.snapshot);
      const expected = contentOf(documentOf(updates));
      expect(contentOf(await documentIn(second.snapshot))).toEqual(expected);
      const plain = await compacted(updates, undefined, false);
      expect(contentOf(await documentIn(plain.snapshot))).toEqual(expected);
    },
  );

  it("omits deleted content", async () => {
    const doc = new Y.Doc();
    const updates: Uint8Array[] = [];
    doc.on("update", (update: Uint8Array) => updates.push(update));
    doc.getText("t").insert(0, "gone for good ".repeat(100));
    doc.getText("t").delete(0, 1_300);
    const { snapshot } = await compacted(updates);
    const { runs } = await decodeSnapshot(snapshot);
    expect(runs.reduce((sum, { bytes }) => sum + bytes.length, 0)).toBeLessThan(200);
  });

  it("keeps updates whose dependencies have not arrived", async () => {
    const [first, ...later] = randomUpdates(4, 1, 60);
    const { snapshot } = await compacted(later);
    const doc = await documentIn(snapshot);
    Y.applyUpdate(doc, first ?? new Uint8Array());
    expect(contentOf(doc)).toEqual(contentOf(documentOf([first ?? new Uint8Array(), ...later])));
  });

  it("gains no extra deletions when two clients have made the same text bold", async () => {
    // Yjs would: each replica deletes the marks that look redundant to it, although others depend
    // on them.
    const base = plainDocument();
    base.clientID = 1;
    const text = new Y.XmlText("abcd");
    base.getXmlFragment("x").insert(0, [text]);
    const edit = (client: number, change: (text: Y.XmlText) => void): Uint8Array => {
      const doc = plainDocument();
      doc.clientID = client;
      Y.applyUpdate(doc, Y.encodeStateAsUpdate(base));
      const before = Y.encodeStateVector(doc);
      doc.transact(() => change(doc.getXmlFragment("x").get(0) as Y.XmlText));
      return Y.encodeStateAsUpdate(doc, before);
    };
    const bold = (text: Y.XmlText): void => text.format(0, 4, { bold: true });
    // The text arrives twice, as after a reconnection, so it exists before it is formatted.
    const first = Y.encodeStateAsUpdate(base);
    text.insert(4, "e");
    const updates = [first, Y.encodeStateAsUpdate(base), edit(2, bold), edit(3, bold)];
    const deleted = new Deletions();
    for (const update of updates) {
      for (const [client, items] of Y.decodeUpdate(update).ds.clients) {
        for (const { clock, len } of items) deleted.add({ client, ranges: [clock, clock + len] });
      }
    }
    const { snapshot } = await compacted(updates);
    const { deletions } = await decodeSnapshot(snapshot);
    expect([...deletions.ranges()].toSorted((a, b) => a.client - b.client)).toEqual(
      [...deleted.ranges()].toSorted((a, b) => a.client - b.client),
    );
  });

  /** A filled gap, with text overlapping its second half: Yjs looks for its left neighbour. */
  const across = [
    new Writer()
      .raw(Uint8Array.of(1, 1, 7, 0, 0, 3))
      .varint(0)
      .finish(),
    new Writer()
      .raw(Uint8Array.of(1, 1, 7, 1, 4, 1))
      .text("t")
      .text("abc")
      .varint(0)
      .finish(),
  ];

  /** Two live values share one key, an item is inserted between them, and the map is deleted. */
  const underKey = [
    Uint8Array.of(1, 2, 7, 0, 0x07, 1, 1, 116, 1, 0x28, 0, 7, 0, 1, 107, 2, 126, 126, 0),
    Uint8Array.of(1, 1, 8, 0, 0x88, 7, 1, 1, 126, 0),
    Uint8Array.of(0, 1, 7, 1, 0, 1),
  ];

  it.each([
    ["text that overlaps deleted content", across],
    ["two values under one key", underKey],
  ])("omits content that breaks Yjs: %s", async (_, broken) => {
    expect(() => documentOf(broken)).toThrow(/undefined|Unexpected/);
    const updates = randomUpdates(6, 3, 80);
    const half = updates.length >>> 1;
    const mixed = [...updates.slice(0, half), ...broken, ...updates.slice(half)];
    const { text, map, xml } = contentOf(documentOf(updates));
    for (const base of [undefined, (await compacted(mixed, undefined, false)).snapshot]) {
      const { snapshot, leftOut } = await compacted(base === undefined ? mixed : [], base);
      expect(leftOut).toBe(0);
      expect(contentOf(await documentIn(snapshot))).toMatchObject({ text, map, xml });
    }
  });

  it("is never nested too deeply for Yjs to delete", async () => {
    const depth = 20_000;
    const nested = new Writer(depth * 10).varint(1).varint(depth).varint(7).varint(0);
    nested.u8(7).varint(1).text("t").varint(1);
    for (let outer = 0; outer < depth - 1; outer++) {
      nested.u8(7).varint(0).varint(7).varint(outer).varint(1);
    }
    const [bomb, fuse] = [nested.varint(0).finish(), Uint8Array.of(0, 1, 7, 1, 0, 1)];
    expect(() => documentOf([bomb, fuse])).toThrow(RangeError);
    const updates = randomUpdates(7, 2, 40);
    const { text, map, xml } = contentOf(documentOf(updates));
    for (const broken of [[bomb], [bomb, fuse]]) {
      const { snapshot, leftOut } = await compacted([...broken, ...updates]);
      expect(leftOut).toBe(0);
      const doc = await documentIn(snapshot);
      Y.applyUpdate(doc, fuse);
      expect(contentOf(doc)).toMatchObject({ text, map, xml, isWaiting: false });
    }
  });

  it("omits a struct that makes Yjs throw an unexpected error", async () => {
    const [mallory, ana] = [plainDocument(), plainDocument()];
    mallory.getText("text").insert(0, "well ");
    mallory.getText("text").insertEmbed(5, { skull: true });
    const before = Y.encodeStateAsUpdate(mallory);
    Y.applyUpdate(ana, before);
    ana.getText("text").insert(6, "meant");
    const updates = [before, Y.encodeStateAsUpdate(ana, Y.encodeStateVector(mallory))];
    // oxlint-disable-next-line typescript/unbound-method -- called on the content below.
    const { integrate } = Y.ContentEmbed.prototype;
    Y.ContentEmbed.prototype.integrate = () => {
      throw new Error("a bug of Yjs");
    };
    try {
      for (const base of [undefined, (await compacted(updates, undefined, false)).snapshot]) {
        const { snapshot, leftOut } = await compacted(base === undefined ? updates : [], base);
        expect(leftOut).toBe(1);
        const doc = await documentIn(snapshot);
        expect(doc.getText("text").toJSON()).toBe("well meant");
      }
    } finally {
      Y.ContentEmbed.prototype.integrate = integrate;
    }
  });
});
