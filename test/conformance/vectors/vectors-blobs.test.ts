/**
 * Blob access tokens and delete commands against the golden vectors. The independently built bytes
 * decode to the expected values, re-encode identically, and authorise only what they state.
 */
import { relaySuite } from "@skein/server/base/suite.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed, type Malformed } from "@skein/shared/bytes/malformed.ts";
import { spaceTag } from "@skein/shared/id/id.ts";
import {
  blobDropStatement,
  encodeBlobDrop,
  parseBlobDrop,
  verifyBlobDrop,
} from "@skein/shared/log/blob-drop.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import { signatureBytes } from "@skein/shared/log/entry.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import {
  accessTokenMessage,
  encodeAccessToken,
  faultOfAccessToken,
  parseAccessToken,
  accessTokenLifeMsMax,
} from "@skein/shared/protocol/access-token.ts";
import { describe, expect, it } from "vitest";
import { bytesOf, type Field, hexOf, loadVectors, type SeedVector } from "../../support/vectors.ts";

interface AccessTokenVector {
  readonly name: string;
  readonly origin: string;
  readonly space: string;
  /** The newest access certificate, which names the key. */
  readonly certificate: string;
  readonly mode: string;
  readonly untilMs: number;
  readonly message: readonly Field[];
  readonly header: string;
}

interface DropVector {
  readonly name: string;
  readonly signer: SeedVector;
  readonly space: string;
  readonly contents: readonly string[];
  readonly blobs: readonly string[];
  readonly bytes: readonly Field[];
}

const suite = relaySuite();

const taken = <T>(value: T | Malformed): T => {
  if (isMalformed(value)) throw value;
  return value;
};

const rows = <T extends { readonly name: string }>(file: string) =>
  loadVectors<T>(file).map((vector) => [vector.name, vector] as const);

describe("a blob access token", () => {
  it.each(rows<AccessTokenVector>("access-tokens.json"))(
    "matches the golden vector: %s",
    async (_, vector) => {
      const text = vector.header.replace("Skein ", "");
      const accessToken = taken(parseAccessToken(text));
      expect(encodeAccessToken(accessToken)).toBe(text);
      const { mode, untilMs } = vector;
      expect(accessToken).toMatchObject({ suite: 1, mode, untilMs });
      const place = { origin: vector.origin, space: spaceTag(fromHex(vector.space)) };
      expect(toHex(accessTokenMessage(place, accessToken))).toBe(hexOf(vector.message));

      const newest = taken(parseAccessCertificate(fromHex(vector.certificate)));
      const fault = (at = place, nowMs = untilMs - 1, certificate = newest) =>
        faultOfAccessToken(suite, at, certificate, accessToken, nowMs);
      expect(await fault()).toBeUndefined();
      expect(await fault(place, untilMs - accessTokenLifeMsMax)).toBeUndefined();
      expect(await fault(place, untilMs - accessTokenLifeMsMax - 1)).toBe("time");
      expect(await fault(place, untilMs)).toBe("time");
      expect(await fault({ ...place, origin: "https://relay.example" })).toBe("forged");
      expect(await fault({ ...place, space: spaceTag(new Uint8Array(16)) })).toBe("forged");
      const swapped = { ...newest, readKey: newest.writeKey, writeKey: newest.readKey };
      expect(await fault(place, untilMs - 1, swapped)).toBe("forged");
    },
  );
});

describe("a command to delete blobs", () => {
  it.each(rows<DropVector>("blob-drops.json"))(
    "matches the golden vector: %s",
    async (_, vector) => {
      const bytes = bytesOf(vector.bytes);
      const drop = taken(parseBlobDrop(bytes));
      expect(toHex(encodeBlobDrop(drop))).toBe(toHex(bytes));
      expect(toHex(blobDropStatement(drop))).toBe(toHex(bytes.subarray(0, -signatureBytes)));
      const ids = vector.contents.map((content) => blobIdOf(suite, fromHex(content)));
      expect(vector.blobs).toEqual(ids.toSorted());

      const space = spaceTag(fromHex(vector.space));
      const admin = fromHex(vector.signer.public);
      expect(await verifyBlobDrop(suite, space, admin, bytes)).toEqual(vector.blobs);
      const otherSpace = spaceTag(new Uint8Array(16));
      const fault = (value: unknown) => expect(value).toMatchObject({ kind: "refused" });
      fault(await verifyBlobDrop(suite, otherSpace, admin, bytes));
      fault(await verifyBlobDrop(suite, space, admin.toReversed(), bytes));
      fault(await verifyBlobDrop(suite, space, admin, bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1)));
    },
  );

  it("is malformed if its blobs are unsorted or duplicated", () => {
    const [vector] = loadVectors<DropVector>("blob-drops.json").filter(
      ({ blobs }) => blobs.length > 1,
    );
    if (vector === undefined) throw new Error("no vector with several blobs");
    const drop = taken(parseBlobDrop(bytesOf(vector.bytes)));
    for (const blobs of [drop.blobs.toReversed(), [...drop.blobs.slice(0, 1), ...drop.blobs]]) {
      expect(parseBlobDrop(encodeBlobDrop({ ...drop, blobs }))).toMatchObject({ fault: "form" });
    }
  });
});
