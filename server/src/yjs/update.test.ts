import { describe, expect, it } from "vitest";
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import * as Y from "yjs";
import { diceOf, documentOf, randomUpdates } from "./random-documents.contract.ts";
import { readUpdate } from "./update.ts";

const verdictOf = (bytes: Uint8Array): string => {
  const update = readUpdate(bytes);
  return isMalformed(update) ? update.message : "taken";
};

/** Structs of client 7 from clock 0 on, and no deletions. */
const structs = (count: number, write: (to: Writer) => void): Uint8Array => {
  const writer = new Writer().varint(1).varint(count).varint(7).varint(0);
  write(writer);
  return writer.varint(0).finish();
};

/** An item in the root type "t". */
const item = (kind: number, write: (to: Writer) => void): Uint8Array =>
  structs(1, (to) => write(to.u8(kind).varint(1).text("t")));

describe("a Yjs update", () => {
  it("is accepted with every kind of content, and its client and clock range are read correctly", () => {
    const doc = new Y.Doc({ gc: false });
    doc.clientID = 7;
    const text = doc.getText("t");
    text.insert(0, "häßlich 👩‍👩‍👧");
    text.format(0, 3, { bold: true, link: { href: "x" } });
    text.insertEmbed(1, { image: "y" });
    text.delete(2, 4);
    doc.getMap<unknown>("m").set("any", [1, -5, 1.5, 2 ** 40, null, undefined, { a: [1n] }]);
    doc.getMap<unknown>("m").set("bytes", new Uint8Array([1, 2]));
    doc.getMap<unknown>("m").set("inner", new Y.Doc({ meta: { title: "x" }, autoLoad: true }));
    doc.getArray("a").insert(0, [new Y.Array(), new Y.Map(), new Y.Text("t"), new Y.XmlHook("h")]);
    const element = new Y.XmlElement("p");
    element.insert(0, [new Y.XmlText("inner")]);
    doc.getXmlFragment("x").insert(0, [element]);
    const update = readUpdate(Y.encodeStateAsUpdate(doc));
    if (isMalformed(update)) throw update;
    const [run] = update.structs;
    expect(run).toMatchObject({ client: 7, start: 0, end: Y.getState(doc.store, 7) });
    expect(update.deletions).toHaveLength(1);
  });

  it("that skips one of a client's edits is parsed as two ranges, before and after the gap", () => {
    const doc = new Y.Doc();
    const updates: Uint8Array[] = [];
    doc.on("update", (each: Uint8Array) => updates.push(each));
    for (const [at, word] of ["ab", "cde", "f"].entries()) doc.getText("t").insert(at, word);
    const update = readUpdate(Y.mergeUpdates(updates.filter((_, at) => at !== 1)));
    if (isMalformed(update)) throw update;
    expect(update.structs).toMatchObject([
      { start: 0, end: 2, count: 1 },
      { start: 5, end: 6, count: 1 },
    ]);
  });

  it("is refused as too large if it has too many struct sequences or deleted ranges", () => {
    const many = (count: number): Uint8Array => {
      const writer = new Writer().varint(count);
      for (let client = 0; client < count; client++) {
        writer.varint(1).varint(client).varint(0).u8(0).varint(1);
      }
      writer.varint(1).varint(7).varint(count);
      for (let range = 0; range < count; range++) writer.varint(2 * range).varint(1);
      return writer.finish();
    };
    const limits = { runsMax: 3, rangesMax: 3 };
    expect(readUpdate(many(3), limits)).not.toBeInstanceOf(Malformed);
    expect(readUpdate(many(4), limits)).toMatchObject({ fault: "size" });
    expect(readUpdate(many(4), { ...limits, runsMax: 4 })).toMatchObject({ fault: "size" });
    // Gaps split one client's structs into parts.
    const gaps = structs(7, (to) => {
      for (let at = 0; at < 7; at++) to.u8(at % 2 === 0 ? 0 : 10).varint(1);
    });
    expect(readUpdate(gaps, limits)).toMatchObject({ fault: "size" });
  });

  it("with millions of values in one embed is accepted", () => {
    const values = new TextEncoder().encode(`[${"1,".repeat(3_500_000)}1]`);
    expect(verdictOf(item(5, (to) => to.bytes(values)))).toBe("taken");
  });

  it("from a client may set one map key several times only if it deletes the overwritten values", () => {
    const doc = new Y.Doc({ gc: false });
    doc.clientID = 7;
    doc.transact(() => {
      for (const value of [1, 2, 3, 4]) doc.getMap("m").set("key", value);
    });
    const limits = { runsMax: 9, rangesMax: 9 };
    const whole = Y.encodeStateAsUpdate(doc);
    expect(readUpdate(whole, limits)).toMatchObject({ structs: [{ count: 2, end: 4 }] });
    // The same update without its deletions: Yjs throws when the map is deleted.
    const bad = new Writer().raw(whole.subarray(0, -5)).varint(0).finish();
    expect(readUpdate(bad, limits)).toMatchObject({ message: "several values under one key" });
    expect(readUpdate(bad)).not.toBeInstanceOf(Malformed);
    expect(readUpdate(whole, { ...limits, rangesMax: 0 })).toMatchObject({ fault: "size" });
  });

  it("is accepted when empty, as sent by a client that has no content", () => {
    expect(verdictOf(Y.encodeStateAsUpdate(new Y.Doc()))).toBe("taken");
  });

  const refused: [what: string, bytes: Uint8Array, why: string][] = [
    ["nothing", new Uint8Array(), "bytes end too early"],
    [
      "more structs than bytes",
      structs(9_999, (to) => to.u8(0).varint(1)),
      "more structs than bytes",
    ],
    ["an empty struct", structs(1, (to) => to.u8(0).varint(0)), "empty struct"],
    [
      "a struct that refers to a later one of its own client",
      structs(1, (to) => to.u8(0x84).varint(7).varint(0).text("x")),
      "a struct refers to a later one",
    ],
    ["an unknown shared type", item(7, (to) => to.varint(7)), "shared type 7"],
    ["an unknown content type", item(11, () => {}), "content of kind 11"],
    ["invalid JSON", item(5, (to) => to.text("{")), "value is not JSON"],
    ["text that is not UTF-8", item(4, (to) => to.bytes(Uint8Array.of(0xff))), "text is not UTF-8"],
    [
      "more values than bytes",
      item(8, (to) => to.varint(1_000_000).u8(127)),
      "more values than bytes",
    ],
    [
      "a value that is nested too deeply",
      item(8, (to) =>
        to.varint(1).raw(new Uint8Array(2_000).fill(117).map((each, at) => (at % 2 ? 1 : each))),
      ),
      "value nested too deeply",
    ],
    [
      "a subdocument that would overwrite its own id",
      item(9, (to) => to.text("guid").u8(118).varint(1).text("guid").u8(126)),
      "an option that no document has",
    ],
    [
      "a client twice",
      new Writer()
        .varint(2)
        .raw(Uint8Array.of(1, 7, 0, 0, 1, 1, 7, 1, 0, 1))
        .varint(0)
        .finish(),
      "a client twice in one update",
    ],
    [
      "deletions that overlap",
      new Writer()
        .varint(0)
        .varint(1)
        .raw(Uint8Array.of(7, 2, 0, 5, 4, 1))
        .finish(),
      "deletions out of order",
    ],
    ["trailing bytes", Uint8Array.of(0, 0, 0), "1 bytes too many"],
  ];

  it.each(refused)("is refused with %s", (_, bytes, why) => {
    expect(verdictOf(bytes)).toBe(why);
  });

  it("with a corrupted byte is either rejected or still decodable by Yjs", () => {
    const dice = diceOf(5);
    const updates = randomUpdates(5, 3, 120);
    const whole = Y.encodeStateAsUpdate(documentOf(updates));
    let taken = 0;
    for (let attempt = 0; attempt < 3_000; attempt++) {
      const bytes = (updates[attempt % updates.length] ?? whole).slice();
      bytes[Math.floor(dice() * bytes.length)] = Math.floor(dice() * 256);
      if (isMalformed(readUpdate(bytes))) continue;
      taken++;
      // An update that parses must also decode, without hanging or unbounded allocation.
      expect(() => Y.decodeUpdate(bytes)).not.toThrow();
    }
    expect(taken).toBeGreaterThan(100);
  });
});
