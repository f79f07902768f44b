/** Key handovers against the golden vectors: recomputed with OpenSSL, and decrypted by our code. */
import { describe, expect, it } from "vitest";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { type HandedOver, decryptHandover, encryptHandover } from "@skein/shared/space/handover.ts";
import { decodeHandovers, encodeHandovers } from "@skein/shared/space/handover-format.ts";
import { AES256GCM, KDF, X25519 } from "../../support/open-ssl.ts";
import {
  bytesOf,
  type Field,
  hexOf,
  loadVectors,
  type SecretVector,
} from "../../support/vectors.ts";

interface HandoverVector {
  readonly name: string;
  readonly space: string;
  readonly from: string;
  readonly recipient: SecretVector;
  readonly ephemeral: SecretVector;
  readonly plain: readonly Field[];
  readonly encrypted: string;
  /** Whose keys they are, in `invites.json`. */
  readonly invite: string;
  readonly register: readonly Field[];
}

const vectors = loadVectors<HandoverVector>("handovers.json");
const random = { bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)) };
const suite = nobleSuite({ ...random, fraction: () => 0 });

/** A recipient's key pair, from its secret. */
const pairOf = ({ secret }: SecretVector) =>
  nobleSuite({ bytes: () => fromHex(secret), fraction: () => 0 }).newAgreementPair();

describe.each(vectors.map((vector) => [vector.name, vector] as const))(
  "keys sent to another device: %s",
  (_, vector) => {
    const { recipient, ephemeral } = vector;
    const place = {
      space: spaceTag(fromHex(vector.space)),
      from: replicaId(fromHex(vector.from)),
    };

    it("encrypt to the golden ciphertext, which authenticates the space and the sender", () => {
      const shared = X25519(fromHex(ephemeral.secret), fromHex(recipient.public));
      const key = KDF(shared, "skein/sealed/1", fromHex(ephemeral.public + recipient.public));
      const aad = fromHex(vector.space + vector.from);
      const encrypted = AES256GCM(key, new Uint8Array(12), bytesOf(vector.plain), aad);
      expect(toHex(encrypted)).toBe(vector.encrypted);
    });

    it("round-trip to the golden bytes, and only their recipient can decrypt them", async () => {
      const bytes = bytesOf(vector.register);
      const handovers = decodeHandovers(bytes);
      if (isMalformed(handovers)) throw handovers;
      expect(toHex(encodeHandovers(handovers))).toBe(hexOf(vector.register));
      const [handover] = handovers;
      if (handover === undefined) throw new Error("nothing is handed over");
      const handed = await decryptHandover(suite, place, await pairOf(recipient), handover);
      expect(handed).toMatchObject({
        kind: vector.name === "a private channel" ? "private" : "direct",
        keys: { seeds: { role: "owner" } },
      });
      expect(
        await decryptHandover(suite, place, await suite.newAgreementPair(), handover),
      ).toBeUndefined();
      const elsewhere = { ...place, from: replicaId(new Uint8Array(16)) };
      expect(
        await decryptHandover(suite, elsewhere, await pairOf(recipient), handover),
      ).toBeUndefined();
      await expectHandedOn(handed);
    });

    /** Our own handover reaches every recipient, and does not reveal their number. */
    async function expectHandedOn(handed: HandedOver | undefined): Promise<void> {
      if (handed === undefined) throw new Error("not opened");
      const pairs = await Promise.all([1, 2, 3].map(() => suite.newAgreementPair()));
      const keys = pairs.map(({ publicKey }) => publicKey);
      const again = await encryptHandover(
        suite,
        { ...random, fraction: () => 0 },
        place,
        keys,
        handed,
      );
      expect(again.boxes).toHaveLength(4);
      for (const pair of pairs) {
        expect(await decryptHandover(suite, place, pair, again)).toEqual(handed);
      }
    }
  },
);

it("rejects a malformed message of keys for another device without throwing", () => {
  const [vector] = vectors;
  const bytes = bytesOf(vector?.register ?? []);
  for (let length = 0; length < bytes.length; length += 7) {
    expect(isMalformed(decodeHandovers(bytes.subarray(0, length)))).toBe(true);
  }
  expect(isMalformed(decodeHandovers(Uint8Array.of(2, 0)))).toBe(true);
  expect(isMalformed(decodeHandovers(Uint8Array.of(1, 0, 1)))).toBe(true);
  expect(decodeHandovers(Uint8Array.of(1, 0, 0))).toEqual([]);
});
