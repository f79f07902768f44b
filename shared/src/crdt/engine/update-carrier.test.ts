import { expect, it } from "vitest";
import * as Y from "yjs";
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

it("writes the documented chunks", () => {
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

it("reads the documented chunks, and ignores incomplete updates and other items", () => {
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

it("keeps alternating writers in order, and compacts them to a constant size", () => {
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
