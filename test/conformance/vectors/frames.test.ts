/**
 * Properties of every frame: it round-trips, it has one encoding, and no input makes a decoder
 * throw or allocate more than the input's size.
 */
import { concatBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed, type Malformed } from "@skein/shared/bytes/malformed.ts";
import type { Batch } from "@skein/shared/log/entry.ts";
import { encodeRegister, parseRegister } from "@skein/shared/log/register.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { encodeAccessCertificate } from "@skein/shared/protocol/access.ts";
import {
  decodeFrame,
  encodeFrame,
  frameOfBatch,
  batchOfFrame,
} from "@skein/shared/protocol/codec.ts";
import type { Frame } from "@skein/shared/protocol/messages.ts";
import { encodeEphemeral } from "@skein/shared/protocol/ephemeral.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  arbitraryAccess,
  arbitraryFrame,
  arbitraryFrames,
  arbitraryRegister,
  arbitraryBatch,
  arbitraryEphemeral,
} from "../../support/arbitrary-frames.ts";

type Found = "by the frame" | "by what it carries" | "by its signature" | "not at all";

/** The errors for truncated or extended input. */
function found(bytes: Uint8Array): Found {
  const frame = decodeFrame(bytes);
  if (isMalformed(frame)) return "by the frame";
  if (frame.type === "entry") return "by its signature";
  const carried =
    frame.type === "register"
      ? parseRegister(frame.register)
      : frame.type === "ephemeral"
        ? parseEphemeral(frame.ephemeral)
        : undefined;
  return isMalformed(carried) ? "by what it carries" : "not at all";
}

/** Every field of a frame has a known length, except the last field of these types. */
const allowed: Readonly<Partial<Record<string, readonly Found[]>>> = {
  entry: ["by the frame", "by its signature"],
  register: ["by the frame", "by what it carries"],
  ephemeral: ["by the frame", "by what it carries"],
};
const allowedFor = (type: string): readonly Found[] => allowed[type] ?? ["by the frame"];

describe.each(Object.entries(arbitraryFrames))("a frame of type %s", (type, ofType) => {
  const arbitrary: fc.Arbitrary<Frame> = ofType;

  it("round-trips through its encoding", async () => {
    await fc.assert(
      fc.property(arbitrary, (frame) => {
        expect(decodeFrame(encodeFrame(frame))).toEqual(frame);
      }),
    );
  });

  it("is rejected when truncated at any point", async () => {
    await fc.assert(
      fc.property(arbitrary, (frame) => {
        const bytes = encodeFrame(frame);
        const ways = new Set<Found>();
        for (let length = 0; length < Math.min(bytes.length, 600); length++) {
          ways.add(found(bytes.subarray(0, length)));
        }
        expect(allowedFor(type)).toEqual(expect.arrayContaining([...ways]));
      }),
      { numRuns: 30 },
    );
  });

  it("is rejected with trailing bytes", async () => {
    await fc.assert(
      fc.property(arbitrary, fc.uint8Array({ minLength: 1 }), (frame, more) => {
        expect(allowedFor(type)).toContain(found(concatBytes(encodeFrame(frame), more)));
      }),
      { numRuns: 30 },
    );
  });
});

describe("a number in a frame", () => {
  it("is rejected unless it has the shortest encoding", async () => {
    // All types whose first field is a number, or the length of a list.
    const numbered = arbitraryFrame.filter(({ type }) => type !== "greet" && type !== "bye");
    await fc.assert(
      fc.property(numbered, fc.integer({ min: 1, max: 6 }), (frame, padding) => {
        const bytes = encodeFrame(frame);
        const end = bytes.findIndex((byte, index) => index > 0 && byte < 0x80);
        const padded = concatBytes(
          bytes.subarray(0, end),
          Uint8Array.of((bytes[end] ?? 0) | 0x80),
          new Uint8Array(padding - 1).fill(0x80),
          Uint8Array.of(0),
          bytes.subarray(end + 1),
        );
        expect(isMalformed(decodeFrame(padded))).toBe(true);
      }),
    );
  });
});

describe("a batch of entries", () => {
  it("round-trips through a network frame, whatever numeric alias the frame uses for its log", async () => {
    await fc.assert(
      fc.property(arbitraryBatch, fc.nat(), fc.boolean(), (batch, log, sameEpoch) => {
        const alias = (sameEpoch ? batch.entries[0] : batch.entries.at(-1))?.epoch;
        if (alias === undefined) throw new Error("a run is never empty");
        const frame = decodeFrame(frameOfBatch(log, alias, batch));
        expect(batchOf(frame, batch.replica, alias)).toEqual(batch);
      }),
    );
  });
});

function batchOf(
  frame: Frame | Malformed,
  replica: Batch["replica"],
  alias: Batch["entries"][number]["epoch"],
): Batch | Malformed | undefined {
  if (isMalformed(frame)) return frame;
  const carriesBatch = frame.type === "entry" || frame.type === "entries";
  return carriesBatch ? batchOfFrame(replica, alias, frame) : undefined;
}

// Hostile bytes

type Mutation = (bytes: Uint8Array, other: Uint8Array) => Uint8Array;

const position = fc.nat(1_000);
/** Bytes at which lengths, counts and varints change their meaning. */
const edgeByte = fc.constantFrom(0x00, 0x01, 0x7f, 0x80, 0xff);

const mutation: fc.Arbitrary<Mutation> = fc.oneof(
  fc.tuple(position, fc.nat(7)).map(
    ([at, bit]): Mutation =>
      (bytes) =>
        bytes.map((byte, index) => (index === at % bytes.length ? byte ^ (1 << bit) : byte)),
  ),
  fc.tuple(position, edgeByte).map(
    ([at, edge]): Mutation =>
      (bytes) =>
        bytes.map((byte, index) => (index === at % bytes.length ? edge : byte)),
  ),
  fc
    .tuple(position, fc.uint8Array({ minLength: 1, maxLength: 9 }))
    .map(([at, more]): Mutation => (bytes) => {
      const place = at % (bytes.length + 1);
      return concatBytes(bytes.subarray(0, place), more, bytes.subarray(place));
    }),
  fc.tuple(position, fc.integer({ min: 1, max: 40 })).map(([at, count]): Mutation => (bytes) => {
    const place = at % (bytes.length + 1);
    return concatBytes(bytes.subarray(0, place), bytes.subarray(place + count));
  }),
  position.map(
    (at): Mutation =>
      (bytes) =>
        bytes.subarray(0, at % (bytes.length + 1)),
  ),
  fc.tuple(position, position).map(
    ([at, from]): Mutation =>
      (bytes, other) =>
        concatBytes(
          bytes.subarray(0, at % (bytes.length + 1)),
          other.subarray(from % (other.length + 1)),
        ),
  ),
);

/** Malicious input: mutated valid bytes, or a valid first byte followed by noise. */
const hostile = (samples: readonly Uint8Array[]): fc.Arbitrary<Uint8Array> =>
  fc.oneof(
    {
      weight: 8,
      arbitrary: fc
        .tuple(
          fc.constantFrom(...samples),
          fc.constantFrom(...samples),
          fc.array(mutation, { minLength: 1, maxLength: 4 }),
        )
        .map(([sample, other, mutations]) => {
          let bytes = sample;
          for (const mutate of mutations) if (bytes.length > 0) bytes = mutate(bytes, other);
          return bytes;
        }),
    },
    {
      weight: 1,
      arbitrary: fc
        .tuple(fc.nat(0x23), fc.uint8Array({ maxLength: 300 }))
        .map(([first, noise]) => concatBytes(Uint8Array.of(first), noise)),
    },
    { weight: 1, arbitrary: fc.uint8Array({ maxLength: 64 }) },
  );

/** Counts the values in a decoded result. Its byte arrays must be views of the input. */
function sizeOf(value: unknown, sent: Uint8Array): number {
  if (value instanceof Uint8Array) {
    if (value.buffer !== sent.buffer) throw new Error("bytes that are not a view of the input");
    return 1;
  }
  if (typeof value === "string") return 1 + value.length;
  if (typeof value !== "object" || value === null) return 1;
  let size = 1;
  for (const part of Object.values(value)) size += sizeOf(part, sent);
  return size;
}

/** A decoder of untrusted input, with the matching encoder. */
interface Decoder {
  readonly name: string;
  readonly samples: readonly Uint8Array[];
  /** The decoded value and its re-encoding, or undefined if the input was rejected. */
  readonly reencode: (bytes: Uint8Array) => { value: unknown; again: Uint8Array } | undefined;
}

async function decoder<T extends object>(
  name: string,
  valid: readonly fc.Arbitrary<T>[],
  encode: (value: T) => Uint8Array,
  decode: (bytes: Uint8Array) => T | Malformed,
): Promise<Decoder> {
  const sampling = valid.map((each) => fc.sample(each, { numRuns: 40, seed: 20_261_120 }));
  const values = (await Promise.all(sampling)).flat();
  return {
    name,
    samples: values.map(encode).filter((bytes) => bytes.length < 4_096),
    reencode(bytes) {
      const value = decode(bytes);
      return isMalformed(value) ? undefined : { value, again: encode(value) };
    },
  };
}

const frames: readonly fc.Arbitrary<Frame>[] = Object.values(arbitraryFrames);
const decoders: readonly [Decoder, hostileMin: number, takenMin: number][] = [
  [await decoder("frames", frames, encodeFrame, decodeFrame), 100_000, 5_000],
  [await decoder("registers", [arbitraryRegister], encodeRegister, parseRegister), 10_000, 400],
  [await decoder("whispers", [arbitraryEphemeral], encodeEphemeral, parseEphemeral), 10_000, 400],
  [
    await decoder(
      "certificates",
      [arbitraryAccess],
      encodeAccessCertificate,
      parseAccessCertificate,
    ),
    10_000,
    400,
  ],
];

describe.each(decoders)(
  "decoding hostile $name",
  ({ name, samples, reencode }, numRuns, takenMin) => {
    it("never throws, allocates more than the input, or accepts a non-canonical encoding", async () => {
      let taken = 0;
      await fc.assert(
        fc.property(hostile(samples), (sent) => {
          const result = reencode(sent);
          if (result === undefined) return;
          taken++;
          if (toHex(result.again) !== toHex(sent)) throw new Error(`${name}: not its one form`);
          const size = sizeOf(result.value, sent);
          if (size > 20 + 4 * sent.length) throw new Error(`${name}: ${size} values`);
        }),
        { numRuns },
      );
      // A fuzzer whose bytes are all refused at once would show nothing.
      expect(taken).toBeGreaterThan(takenMin);
    }, 120_000);
  },
);

describe("a frame that declares more data than it contains", () => {
  it("is rejected before anything is allocated", async () => {
    // 2^53 − 1 in every position of a count or length.
    const most = Uint8Array.of(0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x0f);
    await fc.assert(
      fc.property(arbitraryFrame, fc.nat(60), (frame, at) => {
        const bytes = encodeFrame(frame);
        const place = Math.min(at + 1, bytes.length);
        const lying = concatBytes(bytes.subarray(0, place), most, bytes.subarray(place + 1));
        const result = decodeFrame(lying);
        const size = isMalformed(result) ? 0 : sizeOf(result, lying);
        expect(size).toBeLessThanOrEqual(20 + 4 * lying.length);
      }),
    );
  });
});
