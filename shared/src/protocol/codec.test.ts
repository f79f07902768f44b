import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { concatBytes, fromHex, toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { Writer } from "../bytes/writer.ts";
import { epochId, registerName, replicaId, spaceTag } from "../id/id.ts";
import type { Entry, Batch } from "../log/entry.ts";
import {
  decodeFrame,
  decodeItems,
  encodeFrame,
  encodeItems,
  frameOfBatch,
  batchOfFrame,
} from "./codec.ts";
import { codeOfFault } from "./codes.ts";
import { entriesLength, writeEntries } from "./items.ts";
import { limits } from "./limits.ts";
import type { Frame, Item } from "./messages.ts";

const filled = (length: number, byte = 0) => new Uint8Array(length).fill(byte);
const replica = replicaId(filled(16, 0xb0));
const epoch = epochId(filled(8, 0xc0));
const otherEpoch = epochId(filled(8, 0xc1));
const signature = filled(64, 0x5e);
const hash = filled(32, 0xaa);

const encrypted = (length: number): Entry["body"] => ({
  kind: "encrypted",
  encrypted: filled(length, 1),
});
const continues = (distance: number): Entry["writer"] => ({ kind: "continues", distance });
const opens: Entry["writer"] = { kind: "opens", nonce: filled(16, 0xd0) };
const plainEntry: Entry = { epoch, writer: continues(1), body: encrypted(40) };

const batchOf = (...entries: Entry[]): Batch => ({ replica, first: 2, entries, signature });

/** The decoding error for `hex`, as "fault: message". */
function refusal(hex: string | Uint8Array): string {
  const frame = decodeFrame(typeof hex === "string" ? fromHex(hex) : hex);
  return isMalformed(frame) ? `${frame.fault}: ${frame.message}` : `taken: ${frame.type}`;
}

describe("a batch of one ordinary entry", () => {
  it("is encoded as an `entry` frame, with 4 bytes besides the body and signature", () => {
    const bytes = frameOfBatch(1, epoch, batchOf(plainEntry));
    expect(toHex(bytes)).toBe("13" + "01" + "02" + "01" + "01".repeat(40) + "5e".repeat(64));
    // The buffer is returned as built, neither oversized nor copied.
    expect(bytes.buffer.byteLength).toBe(bytes.length);
    expect(decodeFrame(bytes)).toEqual({
      type: "entry",
      log: 1,
      seq: 2,
      distance: 1,
      encrypted: filled(40, 1),
      signature,
    });
  });

  it.each([
    ["introduces a new encryption nonce", { ...plainEntry, writer: opens }],
    ["is erased", { ...plainEntry, body: { kind: "erased", hash, length: 40 } }],
    ["uses another key than the log's default", { ...plainEntry, epoch: otherEpoch }],
  ] satisfies [string, Entry][])("is encoded as an `entries` frame if it %s", (_, entry) => {
    const frame = decodeFrame(frameOfBatch(1, epoch, batchOf(entry)));
    expect(frame).toMatchObject({ type: "entries", log: 1, first: 2 });
  });
});

describe("a batch of several entries", () => {
  it("encodes a key id only where the key changes", () => {
    const batch = batchOf(
      plainEntry,
      { ...plainEntry, epoch: otherEpoch },
      { ...plainEntry, epoch: otherEpoch, writer: opens },
      plainEntry,
    );
    const frame = decodeFrame(frameOfBatch(1, epoch, batch)) as Extract<Frame, { type: "entries" }>;
    const named = (items: readonly Item[]) => items.map((item) => item.epoch);
    expect(named(frame.items)).toEqual([undefined, otherEpoch, undefined, epoch]);
    const elsewhere = decodeFrame(frameOfBatch(1, otherEpoch, batch)) as typeof frame;
    expect(named(elsewhere.items)).toEqual([epoch, otherEpoch, undefined, epoch]);
  });
});

const epochs = fc.constantFrom(epoch, otherEpoch);
const batches: fc.Arbitrary<Batch> = fc
  .record({
    first: fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 2 ** 50 })),
    shapes: fc.array(
      fc.record({
        epoch: epochs,
        opens: fc.boolean(),
        distance: fc.integer({ min: 1, max: 0xffff_ffff }),
        body: fc.oneof(
          fc
            .uint8Array({ maxLength: 50 })
            .map((bytes): Entry["body"] => ({ kind: "encrypted", encrypted: bytes })),
          fc.nat(65_536).map((length): Entry["body"] => ({ kind: "erased", hash, length })),
        ),
      }),
      { minLength: 1, maxLength: 8 },
    ),
  })
  .map(({ first, shapes }) => ({
    replica,
    first,
    signature,
    entries: shapes.map((shape, index) => {
      const before = first + index - 1;
      const writer =
        shape.opens || before === 0 ? opens : continues(Math.min(shape.distance, before));
      return { epoch: shape.epoch, writer, body: shape.body };
    }),
  }));

describe("a batch of entries", () => {
  it("round-trips through a frame, whatever the log's default key id", async () => {
    await fc.assert(
      fc.property(batches, epochs, (batch, alias) => {
        const frame = decodeFrame(frameOfBatch(7, alias, batch));
        expect(!isMalformed(frame) && (frame.type === "entry" || frame.type === "entries")).toBe(
          true,
        );
        const entriesFrame = frame as Extract<Frame, { type: "entry" | "entries" }>;
        expect(batchOfFrame(replica, alias, entriesFrame)).toEqual(batch);
        // Framed by hand it has the same bytes.
        expect(toHex(encodeFrame(entriesFrame))).toBe(toHex(frameOfBatch(7, alias, batch)));
      }),
    );
  });

  it("round-trips through a stored row, which includes its key id", async () => {
    await fc.assert(
      fc.property(batches, (batch) => {
        const row = encodeItems(batch.first, batch.entries);
        expect(decodeItems(batch.first, row)).toEqual(batch.entries);
      }),
    );
  });

  it("encodes to the predicted number of bytes", async () => {
    await fc.assert(
      fc.property(batches, fc.boolean(), (batch, isKnown) => {
        const epochBefore = isKnown ? batch.entries[0]?.epoch : undefined;
        const writer = new Writer();
        writeEntries(writer, batch.first, batch.entries, epochBefore);
        expect(entriesLength(batch.entries, epochBefore)).toBe(writer.length);
      }),
    );
  });

  it("is rejected as a stored row without a key id", () => {
    // One item: no flags, distance 1, no body.
    const row = decodeItems(2, fromHex("01" + "00" + "01" + "00"));
    expect(isMalformed(row) && row.message).toBe("the first item names no epoch");
    expect(isMalformed(decodeItems(2, fromHex("00")))).toBe(true);
    expect(isMalformed(decodeItems(2, concatBytes(encodeItems(2, [plainEntry]), filled(1))))).toBe(
      true,
    );
  });

  it("is decoded into views, so that nothing is copied", () => {
    const bytes = frameOfBatch(
      1,
      otherEpoch,
      batchOf({ ...plainEntry, writer: opens }, plainEntry),
    );
    const frame = decodeFrame(bytes) as Extract<Frame, { type: "entries" }>;
    expect(frame.signature.buffer).toBe(bytes.buffer);
    for (const { body } of frame.items) {
      expect(body.kind === "encrypted" && body.encrypted.buffer).toBe(bytes.buffer);
    }
  });
});

describe("the largest allowed batch", () => {
  const largest = (bodies: number): Batch =>
    batchOf(
      ...Array.from({ length: limits.batchEntriesMax - 3 }, (_, index): Entry => ({
        epoch: index % 2 === 0 ? otherEpoch : epoch,
        writer: opens,
        body: { kind: "erased", hash, length: 65_536 },
      })),
      { ...plainEntry, body: encrypted(65_536) },
      { ...plainEntry, body: encrypted(65_536) },
      { ...plainEntry, body: encrypted(bodies - 2 * 65_536) },
    );

  it("fits a frame", () => {
    const batch = largest(limits.batchBytesMax);
    const bytes = frameOfBatch(Number.MAX_SAFE_INTEGER, epoch, batch);
    expect(bytes.length).toBeLessThanOrEqual(limits.frameBytesMax);
    const frame = decodeFrame(bytes) as Extract<Frame, { type: "entries" }>;
    expect(batchOfFrame(replica, epoch, frame)).toEqual(batch);
  });

  it("cannot be encoded with one more entry or byte", () => {
    const crowded = batchOf(
      ...Array.from({ length: limits.batchEntriesMax + 1 }, () => plainEntry),
    );
    expect(() => frameOfBatch(1, epoch, crowded)).toThrow(RangeError);
    expect(() => frameOfBatch(1, epoch, largest(limits.batchBytesMax + 1))).toThrow(RangeError);
    const tooLong = batchOf({ ...plainEntry, body: encrypted(limits.bodyBytesMax + 1) });
    expect(() => frameOfBatch(1, epoch, tooLong)).toThrow(RangeError);
    expect(() => frameOfBatch(1, otherEpoch, tooLong)).toThrow(RangeError);
    expect(() => frameOfBatch(1, epoch, batchOf())).toThrow(RangeError);
  });

  it("is rejected by the decoder with one more entry or byte", () => {
    // One item of 40 bytes: flags 0, distance 1, length 40.
    const item = "00" + "01" + "28" + "01".repeat(40);
    const entries = (count: string, items: string) =>
      refusal("14" + "01" + "02" + count + items + "5e".repeat(64));
    expect(entries("8108", item.repeat(1_025))).toBe("size: 1025 items where 1024 are the most");
    expect(entries("8008", item.repeat(1_024))).toBe("taken: entries");
    const long = "00" + "01" + "808004" + "01".repeat(65_536);
    expect(entries("03", long.repeat(3))).toBe("taken: entries");
    expect(entries("04", long.repeat(3) + "00" + "01" + "01" + "01")).toBe(
      "size: a batch of 196609 bytes of bodies",
    );
    expect(entries("01", "00" + "01" + "818004" + "01".repeat(65_537))).toBe(
      "size: a body of 65537 bytes",
    );
    expect(entries("00", "")).toBe("form: a batch without entries");
    expect(refusal("13" + "01" + "02" + "01" + "01".repeat(65_537 + 64))).toBe(
      "size: a body of 65537 bytes",
    );
  });
});

describe("a frame is refused", () => {
  const id = "b0".repeat(16);
  const h32 = "aa".repeat(32);
  const h16 = "aa".repeat(16);
  const sig = "5e".repeat(64);
  const over = (length: number) => "01".repeat(length);

  it.each([
    ["no bytes", "", "form: bytes end too early"],
    ["type 0", "00", "type: frame of unknown type 0"],
    ["a type between two known ones", "08", "type: frame of unknown type 8"],
    ["a type above the highest known one", "ff", "type: frame of unknown type 255"],

    [
      "greet: an unknown format",
      "010201" + "0101" + h16 + "00",
      "version: unknown greeting format",
    ],
    ["greet: party 0", "010101" + "0001" + h16 + "00", "form: party 0"],
    ["greet: party 3", "010101" + "0301" + h16 + "00", "form: party 3"],
    [
      "greet: an invalid durability flag",
      "010101" + "0102" + h16 + "00",
      "form: 2 where 0 or 1 must stand",
    ],

    ["hello: mode 0", "0201" + id + "00", "form: mode 0"],
    ["hello: mode 3", "0201" + id + "03", "form: mode 3"],
    [
      "hello: no certificate",
      "0201" + id + "0100" + sig + "00",
      "form: hello without a certificate",
    ],
    ["hello: 15 certificates", "0201" + id + "010f", "size: 15 items where 14 are the most"],
    [
      "hello: 9 replicas",
      "0201" + id + "0101" + "00".repeat(214) + sig + "09",
      "size: 9 items where 8 are the most",
    ],

    [
      "welcome: 21 online devices",
      "030101" + "00000000" + "15",
      "size: 21 items where 20 are the most",
    ],
    ["leave: an unknown code", "0401" + "1132" + "00" + "00", "form: code 4402"],
    ["leave: code 0", "0401" + "0000" + "00" + "00", "form: code 0"],
    ["bye: an unknown code", "05" + "1132" + "0000", "form: code 4402"],
    [
      "bye: a detail of 513 bytes",
      "05" + "03e8" + "00" + "8104",
      "size: 513 bytes where 512 are the most",
    ],
    ["bye: a detail that is not UTF-8", "05" + "03e8" + "00" + "01ff", "form: text is not UTF-8"],
    ["done: an unknown code", "2201" + "0001" + "00", "form: code 1"],

    ["ping: a token not in shortest form", "068000", "form: varint not in shortest form"],
    ["ping: trailing bytes", "060000", "form: 1 bytes too many"],

    ["heads: 3,001 rows", "1101" + h16 + "b917", "size: 3001 items where 3000 are the most"],
    ["heads: a log that ends at 0", "1101" + h16 + "01" + id + "0100" + h32, "form: seq 0"],
    ["heads: a log that begins at 0", "1101" + h16 + "01" + id + "0001" + h32, "form: seq 0"],
    [
      "heads: a log of negative length",
      "1101" + h16 + "01" + id + "0705" + h32,
      "form: a log from 7 to 5",
    ],

    ["entry: seq 0", "13010001" + sig, "form: seq 0"],
    ["entry: distance 0", "13010200" + sig, "form: distance 0 from seq 2"],
    ["entry: a distance before the first entry", "13010202" + sig, "form: distance 2 from seq 2"],
    [
      "entry: a distance above u32",
      "1301" + "8080808020" + "8080808010" + sig,
      "form: distance 4294967296 from seq 8589934592",
    ],
    ["entry: no signature", "13010201" + "5e".repeat(63), "form: entry without a signature"],
    ["entries: seq 0", "140100" + "01" + "000100" + sig, "form: seq 0"],
    [
      "entries: seqs above 2^53 − 1",
      "1401" + "ffffffffffffff0f" + "02" + "000100".repeat(2) + sig,
      "form: seq above 2^53 − 1",
    ],
    ["entries: unknown flags", "140102" + "01" + "080100" + sig, "form: item with flags 8"],
    ["entries: distance 0", "140102" + "01" + "000000" + sig, "form: distance 0 from seq 2"],
    [
      "entries: a first entry without a nonce",
      "140101" + "01" + "000100" + sig,
      "form: distance 1 from seq 1",
    ],

    ["want: seq 0", "1501" + id + "000100", "form: seq 0"],
    ["want: a reversed range", "1501" + id + "050400", "form: entries 5 to 4 wanted"],
    ["want: form 2", "1501" + id + "010102", "form: 2 where 0 or 1 must stand"],
    ["stored: seq 0", "16010100", "form: seq 0"],
    ["stored: 3,001 rows", "16b917", "size: 3001 items where 3000 are the most"],
    ["versions: 3,001 rows", "1701b917", "size: 3001 items where 3000 are the most"],
    [
      "hashes: 4,097 of them",
      "1a01" + id + "01" + "8120",
      "size: 4097 items where 4096 are the most",
    ],
    ["hashes: seq 0", "1a01" + id + "00" + "00", "form: seq 0"],
    ["fork: seq 0", "1b01" + id + "00" + h32, "form: seq 0"],

    ["register: shorter than its header", "1801" + h32 + over(177), "form: shorter than its head"],
    [
      "register: a body of 65,537 bytes",
      "1801" + h32 + over(178 + 65_537),
      "size: a body of 65537 bytes where 65536 are the most",
    ],
    [
      "ephemeral message: shorter than its header",
      "1901" + h32 + over(181),
      "form: shorter than its head",
    ],
    [
      "ephemeral message: a body of 16,385 bytes",
      "1901" + h32 + over(182 + 16_385),
      "size: a body of 16385 bytes where 16384 are the most",
    ],
    [
      "invite: a preview of 8,193 bytes",
      "200101" + h16 + "0000" + "8140",
      "size: 8193 bytes where 8192 are the most",
    ],
    [
      "invite: keys of 8,193 bytes",
      "200101" + h16 + "0000" + "00" + "8140",
      "size: 8193 bytes where 8192 are the most",
    ],
  ])("%s", (_, hex, why) => {
    expect(refusal(hex)).toBe(why);
  });

  it("above 262,144 bytes, before it is parsed", () => {
    expect(refusal(filled(limits.frameBytesMax + 1, 0x06))).toBe("size: a frame of 262145 bytes");
  });

  it("with an error code that matches the fault", () => {
    const code = (hex: string) => {
      const frame = decodeFrame(fromHex(hex));
      return isMalformed(frame) ? codeOfFault(frame.fault) : 0;
    };
    expect([code("08"), code("068000"), code("16b917")]).toEqual([4400, 4400, 4413]);
  });
});

describe("a frame at its limits is accepted:", () => {
  const rows = Array.from({ length: limits.rowsMax }, () => ({
    replica,
    from: Number.MAX_SAFE_INTEGER,
    to: Number.MAX_SAFE_INTEGER,
    hash,
  }));
  const publicKey = filled(32, 7);
  const frames: Frame[] = [
    { type: "heads", space: 2 ** 53 - 1, since: filled(16), heads: rows },
    {
      type: "versions",
      space: 1,
      rows: rows.map(({ to }) => ({
        replica,
        name: registerName(filled(16, 3)),
        number: to,
        hash8: filled(8),
      })),
    },
    { type: "stored", logs: rows.map(({ to }) => ({ yourLog: to, seq: to })) },
    {
      type: "hashes",
      space: 1,
      replica,
      first: 1,
      hashes: Array.from({ length: 4_096 }, () => hash),
    },
    { type: "register", space: 1, publicKey, register: filled(178 + 65_536) },
    { type: "ephemeral", space: 1, publicKey, ephemeral: filled(182 + 16_384) },
    {
      type: "hello",
      space: 2 ** 53 - 1,
      tag: spaceTag(filled(16)),
      mode: "write",
      certificates: Array.from({ length: 14 }, () => filled(214)),
      proof: signature,
      replicas: Array.from({ length: 8 }, () => ({ publicKey, proof: signature })),
    },
    {
      type: "welcome",
      yourSpace: 1,
      mySpace: 1,
      certificate: 2 ** 32 - 1,
      present: Array.from({ length: 20 }, () => replica),
    },
    { type: "bye", code: 1000, retryAfterMs: 0, detail: "ü".repeat(256) },
  ];

  it.each(frames.map((frame) => [frame.type, frame] as const))("%s", (_, frame) => {
    expect(decodeFrame(encodeFrame(frame))).toEqual(frame);
  });

  it("the two opening handshake frames, at their largest, fit the byte limit for a client that is not yet authenticated", () => {
    const greet = 1 + 4 + 16 + 8;
    const hello = frames.find(({ type }) => type === "hello");
    const bytes = hello === undefined ? 0 : encodeFrame(hello).length;
    expect(greet + bytes).toBeLessThanOrEqual(limits.unprovenBytesMax);
  });
});

describe("a log fully covered by a snapshot", () => {
  it("round-trips through a frame as an empty range with the hash of its last entry", () => {
    const frame: Frame = {
      type: "heads",
      space: 1,
      since: filled(16),
      heads: [{ replica, from: 8, to: 7, hash }],
    };
    expect(decodeFrame(encodeFrame(frame))).toEqual(frame);
  });
});

describe("encoding an invalid frame throws:", () => {
  const base = { space: 1, replica, hash } as const;
  const bugs: [string, Frame][] = [
    [
      "a short signature",
      { type: "entry", log: 1, seq: 2, distance: 1, encrypted: hash, signature: hash },
    ],
    [
      "a distance of 0 to the entry with the nonce",
      { type: "entry", log: 1, seq: 2, distance: 0, encrypted: hash, signature },
    ],
    [
      "a reference to a nonce before the start of the log",
      { type: "entry", log: 1, seq: 2, distance: 2, encrypted: hash, signature },
    ],
    [
      "a body too long",
      { type: "entry", log: 1, seq: 2, distance: 1, encrypted: filled(65_537), signature },
    ],
    ["an empty batch", { type: "entries", log: 1, first: 1, items: [], signature }],
    ["a short digest", { type: "digest", space: 1, logs: filled(16), registers: filled(15) }],
    ["a fork at entry 0", { type: "fork", ...base, seq: 0 }],
    [
      "a request for a reversed range",
      { type: "want", space: 1, replica, first: 2, last: 1, form: "hashes" },
    ],
    [
      "a request from entry 0",
      { type: "want", space: 1, replica, first: 0, last: 1, form: "hashes" },
    ],
    ["an acknowledgement of entry 0", { type: "stored", logs: [{ yourLog: 1, seq: 0 }] }],
    [
      "a log of negative length",
      { type: "heads", space: 1, since: filled(16), heads: [{ replica, from: 3, to: 1, hash }] },
    ],
    [
      "21 online devices",
      {
        type: "welcome",
        yourSpace: 1,
        mySpace: 1,
        certificate: 0,
        present: Array.from({ length: 21 }, () => replica),
      },
    ],
    [
      "a hello without certificates",
      {
        type: "hello",
        space: 1,
        tag: spaceTag(filled(16)),
        mode: "read",
        certificates: [],
        proof: signature,
        replicas: [],
      },
    ],
    [
      "a register without a signature",
      { type: "register", space: 1, publicKey: hash, register: filled(177) },
    ],
    [
      "a register too long",
      { type: "register", space: 1, publicKey: hash, register: filled(178 + 65_537) },
    ],
    [
      "a preview too long",
      {
        type: "invite",
        space: 1,
        request: 1,
        codeHash: filled(16),
        expiresMs: 0,
        uses: 0,
        preview: filled(8_193),
        keys: hash,
      },
    ],
    [
      "a version that exceeds one byte",
      {
        type: "greet",
        version: 256,
        party: "relay",
        durable: true,
        nonce: filled(16),
        capabilities: 0,
      },
    ],
    ["a negative number", { type: "ping", token: -1 }],
  ];

  it.each(bugs)("%s", (_, frame) => {
    expect(() => encodeFrame(frame)).toThrow(RangeError);
  });
});

describe("a close reason", () => {
  const sent = (detail: string) => {
    const frame = decodeFrame(encodeFrame({ type: "bye", code: 1000, retryAfterMs: 0, detail }));
    return isMalformed(frame) || frame.type !== "bye" ? "refused" : frame.detail;
  };

  it("is truncated at a character boundary if it is too long", () => {
    expect(sent("x".repeat(600))).toBe("x".repeat(512));
    expect(sent("x" + "ü".repeat(300))).toBe("x" + "ü".repeat(255));
    expect(sent("🧚".repeat(200))).toBe("🧚".repeat(128));
    expect(sent("xyz" + "🧚".repeat(200))).toBe("xyz" + "🧚".repeat(127));
  });
});
