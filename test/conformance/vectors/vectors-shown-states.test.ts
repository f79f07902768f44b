/** The golden vectors of state comparison messages: docs/protocol.md section 6.6. */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
  type ShownContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { snapshotEngines } from "@skein/shared/read-models/snapshot/engines.ts";
import { digestSpace } from "@skein/shared/read-models/state-digests.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { canonicalDocument } from "@skein/shared/crdt/engine/yjs-canonical.ts";
import { YjsDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { firstKey } from "@skein/shared/crdt/order-key.ts";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import { describe, expect, it, vi } from "vitest";
import { eventually, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { H } from "../../support/open-ssl.ts";
import { bytesOf, type Field, hexOf, loadVectors } from "../../support/vectors.ts";

interface ShownVector {
  readonly name: string;
  readonly value: unknown;
  readonly bytes: readonly Field[];
}

const revive = (key: string, value: unknown): unknown =>
  (key === "vector" || key === "digest") && typeof value === "string" ? fromHex(value) : value;

describe.each(loadVectors<ShownVector>("shown-states.json"))("$name", ({ value, bytes }) => {
  const content = JSON.parse(JSON.stringify(value), revive) as ShownContent;

  it("a message for comparing devices' content encodes to and decodes from the test vector's bytes", () => {
    expect(decodeEphemeralContent(bytesOf(bytes))).toEqual(content);
    expect(toHex(encodeEphemeralContent(content))).toBe(hexOf(bytes));
  });

  it("is rejected when truncated or followed by extra bytes", () => {
    const whole = bytesOf(bytes);
    for (let length = 0; length < whole.length; length++) {
      expect(isMalformed(decodeEphemeralContent(whole.subarray(0, length)))).toBe(true);
    }
    expect(isMalformed(decodeEphemeralContent(Uint8Array.of(...whole, 0)))).toBe(true);
  });
});

describe("the hashes that devices exchange to compare their content", () => {
  const short = (bytes: Uint8Array) => toHex(H("skein/shown-state/1", bytes).subarray(0, 16));
  /** A `varint` of docs/protocol.md section 1. */
  const varint = (value: number): number[] =>
    value < 128 ? [value] : [(value % 128) | 128, ...varint(Math.floor(value / 128))];
  const text = (words: string) =>
    Buffer.from([...varint(Buffer.byteLength(words)), ...Buffer.from(words)]);

  it("equal hashes computed separately from a channel's messages and a note's content", async () => {
    const world = new AppWorld();
    world.relay();
    const [ana] = await talking(world, "Ana");
    for (const words of ["The plums", "are ripe"]) await ana.channel.post(words);
    await vi.waitFor(() => expect(textsIn(ana.channel)).toHaveLength(2), eventually);
    const { device, tag: space, documents } = ana.space.core;
    const { kv, store, suite } = device;
    const engines = snapshotEngines(suite, documents.catalog);
    const models = new ReadModels(kv);
    const { id: note, doc } = await ana.space.notes.open(
      await ana.space.catalog.createNote("Plums"),
    );
    doc.getMap("any").set("word", "jam");
    await vi.waitFor(async () => {
      const tails = await models.documents.tails(space);
      expect(tails.map(({ document }) => document)).toContain(note);
    }, eventually);
    const digests = await digestSpace({ kv, store, suite, space, engines, records: [] });
    const { messages } = await models.messagesFrom(space, documents.general, firstKey, 10);
    const said = messages.map(({ id, lamport, timeMs, text: words }) => {
      const digits = (value: number, length: number) => value.toString(16).padStart(length, "0");
      const key = digits(lamport, 14) + id.replica + digits(id.seq, 14) + digits(id.index, 2);
      return Buffer.concat([text(key), Buffer.from(varint(timeMs)), text(words)]);
    });
    expect(said).toHaveLength(2);
    expect(toHex(digests?.documents.get(documents.general) ?? new Uint8Array())).toBe(
      short(Buffer.concat(said)),
    );

    const opened = new YjsDocument();
    defineNote(opened.doc);
    const { updates } = await models.documents.document(space, note);
    opened.apply(new NoteAuthors(suite, note).authored(updates));
    const engineState = H("skein/engine-state/1", canonicalDocument(opened));
    expect(toHex(digests?.documents.get(note) ?? new Uint8Array())).toBe(short(engineState));
    await world.end();
  });
});
