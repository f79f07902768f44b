/**
 * Runs the crypto suite contract on the browser's suite, with native support for both curves, one
 * or neither. Runs in Node, whose WebCrypto uses OpenSSL, and in Chromium (BoringSSL).
 */
import { describe, expect, test } from "vitest";
import { bulkContract } from "@skein/shared/crypto/bulk.contract.ts";
import { suite1Contract, suiteContract } from "@skein/shared/crypto/suite.contract.ts";
import { type StorableKey, webSuite } from "./web-suite.ts";

export function webSuiteContract(platformName: string): void {
  for (const missing of [[], ["Ed25519", "X25519"], ["Ed25519"], ["X25519"]]) {
    const lacking = missing.length === 0 ? "" : ` without ${missing.join(" and ")}`;
    const name = `web suite on ${platformName}${lacking}`;
    const decrypt = () => webSuite(without(missing));

    suiteContract(name, decrypt);
    suite1Contract(name, decrypt);

    describe(`${name}: key storage`, () => {
      test("keeps signing keys through a structured clone", async () => {
        const suite = await decrypt();
        const { publicKey, secret } = await suite.newSigningPair();
        const stored = structuredClone(suite.storable(secret));
        const key = await suite.restoreSigningKey(stored);
        const signature = await suite.sign(key, "skein/test/1", publicKey);
        expect(await suite.verify(publicKey, "skein/test/1", publicKey, signature)).toBe(true);
      });

      test("a key-exchange private key still works after a structured clone", async () => {
        const suite = await decrypt();
        const ana = await suite.newAgreementPair();
        const ben = await suite.newAgreementPair();
        const stored = structuredClone(suite.storable(ana.secret));
        const key = await suite.restoreAgreementKey(stored);
        const shared = await suite.agree(ben.secret, ana.publicKey);
        expect(await suite.agree(key, ben.publicKey)).toEqual(shared);
      });

      test("says that its private keys cannot be exported only if the browser supports both Ed25519 and X25519", async () => {
        const suite = await decrypt();
        expect(suite.keepsSecrets).toBe(missing.length === 0);
        const signing = suite.storable((await suite.newSigningPair()).secret);
        const seeded = suite.storable((await suite.signingPairFromSeed(seed)).secret);
        const agreement = suite.storable((await suite.newAgreementPair()).secret);
        const showsSigning = missing.includes("Ed25519");
        const showsAgreement = missing.includes("X25519");
        expect([signing, seeded, agreement].map(isExtractable)).toEqual([
          showsSigning,
          showsSigning,
          showsAgreement,
        ]);
      });
    });
  }

  bulkContract(`web suite on ${platformName}`, () => webSuite());

  describe(`web suite on ${platformName}`, () => {
    test("signs with a seed that starts with a zero byte, even if the browser rejects such seeds", async () => {
      const suite = await webSuite(refusing(isSeedWithZero, "DataError"));
      const { publicKey, secret } = await suite.signingPairFromSeed(seed);
      const signature = await suite.sign(secret, "skein/test/1", seed);
      expect(await suite.verify(publicKey, "skein/test/1", seed, signature)).toBe(true);
    });

    test("can use private keys that were stored before the browser supported Ed25519 and X25519", async () => {
      const old = await webSuite(without(["Ed25519", "X25519"]));
      const signing = await old.newSigningPair();
      const agreement = await old.newAgreementPair();
      const suite = await webSuite();
      const key = await suite.restoreSigningKey(old.storable(signing.secret));
      expect(isExtractable(suite.storable(key))).toBe(false);
      const signature = await suite.sign(key, "skein/test/1", seed);
      expect(await old.verify(signing.publicKey, "skein/test/1", seed, signature)).toBe(true);
      const ben = await suite.newAgreementPair();
      const mine = await suite.restoreAgreementKey(old.storable(agreement.secret));
      const shared = await suite.agree(ben.secret, agreement.publicKey);
      expect(await suite.agree(mine, ben.publicKey)).toEqual(shared);
    });
  });
}

const seed = Uint8Array.from({ length: 32 }, (_, index) => index);

const isExtractable = (key: StorableKey) => key instanceof Uint8Array || key.extractable;

/** The platform's `crypto`, without support for these curves. */
function without(curves: readonly string[]): Crypto {
  const lacks = (algorithm: unknown) => typeof algorithm === "string" && curves.includes(algorithm);
  return refusing((args) => args.some(lacks), "NotSupportedError");
}

/** In PKCS #8 the seed is the last 32 bytes. */
const isSeedWithZero = ([format, bytes]: readonly unknown[]) =>
  format === "pkcs8" && bytes instanceof Uint8Array && bytes.at(-32) === 0;

function refusing(isRefused: (args: readonly unknown[]) => boolean, refusal: string): Crypto {
  const { subtle } = crypto;
  const older = new Proxy(subtle, {
    get(target, property) {
      const method: unknown = Reflect.get(target, property);
      if (typeof method !== "function") return method;
      return async (...args: unknown[]): Promise<unknown> => {
        if (isRefused(args)) throw new DOMException("Refused.", refusal);
        return (await Reflect.apply(method, target, args)) as unknown;
      };
    },
  });
  return {
    subtle: older,
    getRandomValues: (array) => crypto.getRandomValues(array),
    randomUUID: () => crypto.randomUUID(),
  };
}
