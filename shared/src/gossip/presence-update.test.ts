import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { fromHex, toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { SigningPair } from "../crypto/suite.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import {
  comparePresenceUpdates,
  readPresenceUpdate,
  type PresenceUpdate,
  presenceUpdateBytesMax,
  type PresenceUpdateContent,
  presenceUpdateCountMax,
  signPresenceUpdate,
  verifyPresenceUpdate,
  writePresenceUpdate,
} from "./presence-update.ts";
import { decodeEphemeralContent, encodeEphemeralContent } from "./ephemeral-content.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(3), fraction: () => 0 });
const space = "a0".repeat(16) as SpaceTag;
const replica = "b0".repeat(16) as ReplicaId;
const document = "c0".repeat(8) as DocumentId;
const content: PresenceUpdateContent = {
  replica,
  incarnation: 300,
  version: 7,
  status: "away",
  where: document,
  typing: true,
};
const signature = new Uint8Array(64).fill(0xd0);

const bytesOf = (presenceUpdate: PresenceUpdate) => {
  const writer = new Writer();
  writePresenceUpdate(writer, presenceUpdate);
  return writer.finish();
};
const read = (bytes: Uint8Array) => decode(bytes, readPresenceUpdate);

const presenceUpdates: fc.Arbitrary<PresenceUpdate> = fc.record({
  replica: fc.nat(255).map((byte) => byte.toString(16).padStart(2, "0").repeat(16) as ReplicaId),
  incarnation: fc.nat({ max: presenceUpdateCountMax }),
  version: fc.nat({ max: presenceUpdateCountMax }),
  status: fc.constantFrom("online" as const, "away" as const, "left" as const),
  where: fc.option(fc.constant(document), { nil: undefined }),
  typing: fc.boolean(),
  signature: fc.nat(255).map((byte) => new Uint8Array(64).fill(byte)),
});

describe("a presence update", () => {
  let pair: SigningPair;
  beforeAll(async () => {
    pair = await suite.signingPairFromSeed(new Uint8Array(32).fill(1));
  });

  it("is encoded as specified in docs/protocol.md section 6.1", () => {
    const said = "b0".repeat(16) + "ac02" + "07" + "02" + "01" + "c0".repeat(8) + "01";
    expect(toHex(bytesOf({ ...content, signature }))).toBe(said + "d0".repeat(64));
    const nowhere = { ...content, status: "left" as const, where: undefined, typing: false };
    expect(toHex(bytesOf({ ...nowhere, signature }))).toBe(
      "b0".repeat(16) + "ac02" + "07" + "03" + "00" + "00" + "d0".repeat(64),
    );
  });

  it("has a signature that covers the space and all its fields", async () => {
    const presenceUpdate = await signPresenceUpdate(suite, pair.secret, space, content);
    const message = fromHex(
      "a0".repeat(16) + "b0".repeat(16) + "ac02" + "07" + "02" + "01" + "c0".repeat(8) + "01",
    );
    const expected = await suite.sign(pair.secret, "skein/presence/1", message);
    expect(toHex(presenceUpdate.signature)).toBe(toHex(expected));
    expect(await verifyPresenceUpdate(suite, pair.publicKey, space, presenceUpdate)).toBe(true);
  });

  it("fails verification with another author, another space or modified content", async () => {
    const presenceUpdate = await signPresenceUpdate(suite, pair.secret, space, content);
    const other = await suite.signingPairFromSeed(new Uint8Array(32).fill(2));
    const elsewhere = "a1".repeat(16) as SpaceTag;
    expect(await verifyPresenceUpdate(suite, other.publicKey, space, presenceUpdate)).toBe(false);
    expect(await verifyPresenceUpdate(suite, pair.publicKey, elsewhere, presenceUpdate)).toBe(
      false,
    );
    const changes: Partial<PresenceUpdateContent>[] = [
      { replica: "b1".repeat(16) as ReplicaId },
      { incarnation: 301 },
      { version: 8 },
      { status: "online" },
      { where: undefined },
      { typing: false },
    ];
    for (const change of changes) {
      const changed = { ...presenceUpdate, ...change };
      expect(await verifyPresenceUpdate(suite, pair.publicKey, space, changed)).toBe(false);
    }
  });

  it("round-trips through its encoding, within the size limit", async () => {
    await fc.assert(
      fc.property(presenceUpdates, (presenceUpdate) => {
        const bytes = bytesOf(presenceUpdate);
        expect(read(bytes)).toEqual(presenceUpdate);
        expect(bytes.length).toBeLessThanOrEqual(presenceUpdateBytesMax);
      }),
    );
    const greatest = {
      ...content,
      incarnation: presenceUpdateCountMax,
      version: presenceUpdateCountMax,
    };
    expect(bytesOf({ ...greatest, signature }).length).toBe(presenceUpdateBytesMax);
  });

  it("is rejected if its bytes are malformed", () => {
    const bytes = bytesOf({ ...content, signature });
    for (let length = 0; length < bytes.length; length++) {
      expect(isMalformed(read(bytes.subarray(0, length)))).toBe(true);
    }
    const changed = (at: number, byte: number) => {
      const copy = bytes.slice();
      copy[at] = byte;
      return read(copy);
    };
    expect(isMalformed(changed(19, 0))).toBe(true);
    expect(isMalformed(changed(19, 4))).toBe(true);
    expect(isMalformed(changed(20, 2))).toBe(true);
    expect(isMalformed(changed(29, 2))).toBe(true);
    const counted = (incarnation: number, version: number) =>
      read(
        new Writer()
          .raw(new Uint8Array(16))
          .varint(incarnation)
          .varint(version)
          .raw(Uint8Array.of(1, 0, 0))
          .raw(signature)
          .finish(),
      );
    expect(isMalformed(counted(presenceUpdateCountMax, presenceUpdateCountMax))).toBe(false);
    expect(isMalformed(counted(presenceUpdateCountMax + 1, 1))).toBe(true);
    expect(isMalformed(counted(1, presenceUpdateCountMax + 1))).toBe(true);
    expect(() => bytesOf({ ...content, signature, version: presenceUpdateCountMax + 1 })).toThrow(
      RangeError,
    );
  });

  it("is ordered by its sender's generation counter, then by its version number, with a consistent tie-break", async () => {
    const base = { ...content, signature };
    expect(comparePresenceUpdates({ ...base, incarnation: 301, version: 1 }, base)).toBeGreaterThan(
      0,
    );
    expect(comparePresenceUpdates({ ...base, version: 6 }, base)).toBeLessThan(0);
    expect(comparePresenceUpdates(base, { ...base })).toBe(0);
    await fc.assert(
      fc.property(presenceUpdates, presenceUpdates, (a, b) => {
        expect(
          Math.sign(comparePresenceUpdates(a, b)) + Math.sign(comparePresenceUpdates(b, a)),
        ).toBe(0);
      }),
    );
  });
});

describe("the content of an ephemeral message", () => {
  it("is encoded as specified in docs/protocol.md section 6", () => {
    const presenceUpdate = { ...content, signature };
    const presence = encodeEphemeralContent({
      kind: "presence",
      presenceUpdates: [presenceUpdate, presenceUpdate],
    });
    expect(toHex(presence)).toBe("01" + "02" + toHex(bytesOf(presenceUpdate)).repeat(2));
    const awareness = { kind: "awareness" as const, document, update: Uint8Array.of(9, 8) };
    expect(toHex(encodeEphemeralContent(awareness))).toBe("02" + "c0".repeat(8) + "0908");
  });

  it("round-trips through its encoding", async () => {
    await fc.assert(
      fc.property(fc.array(presenceUpdates, { maxLength: 8 }), fc.uint8Array(), (all, update) => {
        const presence = { kind: "presence" as const, presenceUpdates: all };
        expect(decodeEphemeralContent(encodeEphemeralContent(presence))).toEqual(presence);
        const awareness = { kind: "awareness" as const, document, update };
        expect(decodeEphemeralContent(encodeEphemeralContent(awareness))).toEqual(awareness);
      }),
    );
  });

  it("is ignored if it is from a newer version, and rejected if it is malformed", async () => {
    expect(decodeEphemeralContent(Uint8Array.of(13, 1, 2))).toEqual({
      kind: "unknown",
      number: 13,
    });
    expect(isMalformed(decodeEphemeralContent(new Uint8Array()))).toBe(true);
    expect(isMalformed(decodeEphemeralContent(Uint8Array.of(1, 5)))).toBe(true);
    expect(isMalformed(decodeEphemeralContent(Uint8Array.of(2, 1)))).toBe(true);
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        expect(decodeEphemeralContent(bytes)).toBeDefined();
      }),
    );
  });

  it("is rejected above the size limit", () => {
    const presenceUpdate = { ...content, signature };
    const many = Array.from({ length: 200 }, () => presenceUpdate);
    expect(() => encodeEphemeralContent({ kind: "presence", presenceUpdates: many })).toThrow(
      RangeError,
    );
    const some = many.slice(0, 140);
    expect(() => encodeEphemeralContent({ kind: "presence", presenceUpdates: some })).not.toThrow();
  });
});
