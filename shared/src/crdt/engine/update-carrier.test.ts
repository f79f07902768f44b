import * as Automerge from "@automerge/automerge";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { fromBase64Url } from "../../bytes/base64url.ts";
import { endGeneration } from "./end-generation.ts";
import { UpdateCarrier } from "./update-carrier.ts";

function writer(client: number) {
  const doc = new Y.Doc();
  doc.clientID = client;
  return { doc, carrier: new UpdateCarrier(doc) };
}

const contentOf = ({ doc }: { doc: Y.Doc }) =>
  new UpdateCarrier(doc).read().map(({ bytes }) => [...bytes]);

function exchange(...writers: ReturnType<typeof writer>[]) {
  for (const to of writers) {
    for (const from of writers) Y.applyUpdate(to.doc, Y.encodeStateAsUpdate(from.doc));
    to.carrier.read();
  }
}

it("updates embedded in a Yjs document are written as chunks of up to 48,000 bytes with a four-byte header", () => {
  const { doc, carrier } = writer(1);
  carrier.add(1, Uint8Array.of(7, 8));
  carrier.add(2, new Uint8Array(48_001).fill(9));
  const chunks = doc.getArray<Y.Array<Uint8Array>>("updates").get(0).toArray();
  expect(chunks.map((chunk) => [chunk.length, ...chunk.slice(0, 5)])).toEqual([
    [6, 1, 1, 0, 1, 7],
    [48_004, 2, 2, 0, 2, 9],
    [5, 2, 2, 1, 2, 9],
  ]);
});

it("updates embedded in a Yjs document are reassembled from chunks, ignoring incomplete updates and unrelated items", () => {
  const { doc } = writer(1);
  const list = (...chunks: number[][]) => Y.Array.from(chunks.map((each) => Uint8Array.from(each)));
  doc
    .getArray("updates")
    .push([
      list([1, 2, 0, 2, 5], [1, 2, 1, 2, 6], [1, 3, 0, 2, 99]),
      "text",
      list([1, 1, 1, 2, 99], [], [1, 1, 0, 1, 4], [1, 1, 1, 2, 99]),
    ]);
  expect(contentOf({ doc })).toEqual([[4], [5, 6]]);
});

it("100 binary updates embedded in a Yjs document keep their order, and replacing them shrinks the document below 100 bytes", () => {
  const [a, b] = [writer(1), writer(2)];
  const written = Array.from({ length: 100 }, (_, at) => [at]);
  for (const [at, bytes] of written.entries()) {
    (at % 2 === 0 ? a : b).carrier.add(1, Uint8Array.from(bytes));
    exchange(a, b);
  }
  expect(contentOf(a)).toEqual(written);
  a.carrier.add(1, Uint8Array.of(200), a.carrier.read());
  b.carrier.add(1, Uint8Array.of(201));
  exchange(a, b);
  expect(contentOf(b)).toEqual([[200], [201]]);
  expect(Y.encodeStateAsUpdate(b.doc).length).toBeLessThan(100);
});

/** A compacted Yjs document and an Automerge one, in the format's first version. Never regenerate it. */
const fixture =
  "AQTX0ca_BwAHAQd1cGRhdGVzAAEA19HGvwcAAYPX0ca_BwEYAQEAAQEB5cv-3gQABAEAB0hhbGx3YXkAg9fRxr8HAq8BAgMAAYVvSoM812UEAKABARDIIUgKunjC-myUsVP2F7yiAQOKA9Qz3bQxVP07qzhpYHcy0ogVMbGPgP6vDiCUm4MsBgECAwITAiMGQAJWAgwBBAIGEQQTCBUJIQIjAjQCQgVWBFcFgAECfwB_AX8Hf7f04NkGfwB_BwABBgAAAX8BBQIAAwQAAAECAH8DAwF_BXJvb21zAAYHAAcBAQZ-AgQFAQIABRZhdHRpYwcAAAHX0ca_BwEBAQ";

it("Yjs and Automerge documents embedded in the first storage format can still be read", () => {
  const [{ doc, carrier }, text] = [writer(1), new Y.Doc()];
  Y.applyUpdate(doc, fromBase64Url(fixture));
  const contents = carrier.read().map(({ format, bytes }) => {
    if (format === 2) return { ...Automerge.load<object>(bytes) };
    Y.applyUpdate(text, bytes);
    return text.getText().toJSON();
  });
  expect(contents).toEqual(["Hallway", { rooms: ["attic"] }]);
});

it("deleting an embedded document discards concurrent updates, and recreating it starts an empty update list", () => {
  const [a, b] = [writer(1), writer(2)];
  a.carrier.setName("plan");
  a.carrier.add(1, Uint8Array.of(1));
  exchange(a, b);
  endGeneration(a.carrier);
  b.carrier.add(1, Uint8Array.of(2), b.carrier.read());
  exchange(a, b);
  expect([contentOf(a), contentOf(b), b.carrier.isDeleted]).toEqual([[], [], true]);
  const next = new UpdateCarrier(a.doc);
  next.setName("plan");
  next.add(1, Uint8Array.of(3));
  expect(a.doc.getMap("generations").toJSON()).toEqual({ "0/deleted": true, "1/name": "plan" });
  expect(a.doc.getArray("updates/1").toJSON()).toEqual([[Uint8Array.of(1, 1, 0, 1, 3)]]);
  endGeneration(next);
  expect(a.doc.getArray("updates").length).toBe(0);
});

/** A document that was deleted and written again. Never regenerate it. */
const generationsFixture =
  "AQcHACEBC2dlbmVyYXRpb25zBjAvbmFtZQEBAQd1cGRhdGVzAQABKAELZ2VuZXJhdGlvbnMJMC9kZWxldGVkAXgoAQtnZW5lcmF0aW9ucwYxL25hbWUBdwRwbGFuBwEJdXBkYXRlcy8xAAMABwUFAQEAAQMBBwEAAw";

it("a saved sample of an embedded document that was deleted and recreated opens with its new content", () => {
  const { doc, carrier } = writer(1);
  Y.applyUpdate(doc, fromBase64Url(generationsFixture));
  expect([carrier.generation, carrier.name, contentOf({ doc })]).toEqual([1, "plan", [[3]]]);
});
