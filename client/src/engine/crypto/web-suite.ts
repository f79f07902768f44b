/**
 * Cipher suite 1 on WebCrypto, which runs natively, off the main thread, with secrets that the page
 * cannot read. Browsers before 2025 lack Ed25519 or X25519. For those operations only, a JavaScript
 * fallback is loaded on demand, which holds its secrets as bytes. Both implementations give
 * identical results for every input.
 */
import { concatBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { fromBase64Url } from "@skein/shared/bytes/base64url.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import { labelledSha256 } from "@skein/shared/crypto/labelled-hash.ts";
import type * as NobleCurves from "@skein/shared/crypto/noble-curves.ts";
import type {
  AgreementKey,
  AgreementPair,
  Bulk,
  EncryptionKey,
  SigningKey,
  SigningPair,
  Suite,
} from "@skein/shared/crypto/suite.ts";
import { passesStrictRules } from "@skein/shared/log/strict-signature.ts";
import { labelled } from "@skein/shared/log/suite.ts";

/** A secret as stored in IndexedDB: a non-extractable key, or a 32-byte seed. */
export type StorableKey = CryptoKey | Uint8Array<ArrayBuffer>;

export interface WebSuite extends Suite {
  /** True if secrets are non-extractable. Otherwise they are stored as bytes in the database. */
  readonly keepsSecrets: boolean;
  /** Converts a key to a value that structured clone can store. */
  storable(key: SigningKey | AgreementKey): StorableKey;
  /**
   * Restores a stored key. A seed is imported as a native key if the browser now supports the
   * curve.
   */
  restoreSigningKey(stored: StorableKey): Promise<SigningKey>;
  restoreAgreementKey(stored: StorableKey): Promise<AgreementKey>;
}

type Curves = typeof NobleCurves;
type CurveName = "Ed25519" | "X25519";

/** The cache size for imported public keys. A device sees a few replicas per member. */
const publicKeysMax = 2_048;
const secretBytes = 32;
const tagBytes = 16;

/** The PKCS #8 prefix (RFC 8410) that precedes a private key's 32 bytes. */
const privateKeyPrefix: Record<CurveName, Uint8Array<ArrayBuffer>> = {
  Ed25519: fromHex("302e020100300506032b657004220420"),
  X25519: fromHex("302e020100300506032b656e04220420"),
};

/**
 * @param platform the page's `crypto`. Its `subtle` exists only on HTTPS and localhost.
 * @param newBulk creates the handler for long batches of entries, given the suite without it.
 */
export async function webSuite(
  platform: Crypto = crypto,
  newBulk?: (suite: Suite) => Bulk,
): Promise<WebSuite> {
  const subtle = platform.subtle;
  const [signsNatively, agreesNatively] = await Promise.all([
    isNative(subtle, "Ed25519"),
    isNative(subtle, "X25519"),
  ]);
  const javascript =
    signsNatively && agreesNatively
      ? undefined
      : await import("@skein/shared/crypto/noble-curves.ts");
  const randomSecret = () => platform.getRandomValues(new Uint8Array(secretBytes));

  const signing = signsNatively
    ? nativeSigning(subtle)
    : javascriptSigning(required(javascript), randomSecret);
  const agreement = agreesNatively
    ? nativeAgreement(subtle)
    : javascriptAgreement(required(javascript), randomSecret);

  const suite: WebSuite = {
    id: 1,
    keepsSecrets: signsNatively && agreesNatively,
    hash: labelledSha256,
    hashLong: async (label, bytes) =>
      new Uint8Array(await subtle.digest("SHA-256", labelled(label, bytes))),
    ...signing,
    ...agreement,
    ...encrypting(subtle),
    storable: (key) => key as unknown as StorableKey,
  };
  return newBulk === undefined ? suite : { ...suite, bulk: newBulk(suite) };
}

type Signing = Pick<
  WebSuite,
  "verify" | "newSigningPair" | "signingPairFromSeed" | "sign" | "restoreSigningKey"
>;

function nativeSigning(subtle: SubtleCrypto): Signing {
  const publicKeys = new RecentMap<string, Promise<CryptoKey | undefined>>(publicKeysMax);

  function publicKey(bytes: Uint8Array): Promise<CryptoKey | undefined> {
    const name = toHex(bytes);
    let key = publicKeys.get(name);
    if (key === undefined) {
      key = unless(
        "DataError",
        subtle.importKey("raw", source(bytes), "Ed25519", true, ["verify"]),
      );
      publicKeys.set(name, key);
    }
    return key;
  }

  return {
    async verify(key, label, message, signature) {
      if (!passesStrictRules(key, signature)) return false;
      const imported = await publicKey(key);
      if (imported === undefined) return false;
      return subtle.verify("Ed25519", imported, source(signature), labelled(label, message));
    },
    async newSigningPair() {
      const pair = (await subtle.generateKey("Ed25519", false, [
        "sign",
        "verify",
      ])) as CryptoKeyPair;
      return signingPair(await rawOf(subtle, pair.publicKey), pair.privateKey);
    },
    async signingPairFromSeed(seed) {
      const secret = await importSecret(subtle, "Ed25519", seed);
      return signingPair(await publicKeyOf(subtle, "Ed25519", seed), secret);
    },
    async sign(key, label, message) {
      const handle = key as unknown as CryptoKey;
      return new Uint8Array(await subtle.sign("Ed25519", handle, labelled(label, message)));
    },
    async restoreSigningKey(stored) {
      const key = await restored(subtle, "Ed25519", stored);
      return key as unknown as SigningKey;
    },
  };
}

function javascriptSigning(curves: Curves, randomSecret: () => Uint8Array<ArrayBuffer>): Signing {
  const pairOf = (seed: Uint8Array<ArrayBuffer>) =>
    signingPair(curves.signingPublicKey(seed), seed);
  return {
    verify: async (key, label, message, signature) =>
      curves.verifyMessage(key, labelled(label, message), signature),
    newSigningPair: async () => pairOf(randomSecret()),
    signingPairFromSeed: async (seed) => pairOf(new Uint8Array(seed)),
    sign: async (key, label, message) =>
      curves.signMessage(seedOf(key as unknown as StorableKey), labelled(label, message)),
    restoreSigningKey: async (stored) => seedOf(stored) as unknown as SigningKey,
  };
}

type Agreement = Pick<
  WebSuite,
  "newAgreementPair" | "agreementPairFromSeed" | "agree" | "restoreAgreementKey"
>;

function nativeAgreement(subtle: SubtleCrypto): Agreement {
  return {
    async newAgreementPair() {
      const pair = (await subtle.generateKey("X25519", false, ["deriveBits"])) as CryptoKeyPair;
      return agreementPair(await rawOf(subtle, pair.publicKey), pair.privateKey);
    },
    async agreementPairFromSeed(seed) {
      const secret = await importSecret(subtle, "X25519", seed);
      return agreementPair(await publicKeyOf(subtle, "X25519", seed), secret);
    },
    async agree(key, publicKey) {
      if (publicKey.length !== secretBytes) return undefined;
      const importing = subtle.importKey("raw", source(publicKey), "X25519", true, []);
      const theirs = await unless("DataError", importing);
      if (theirs === undefined) return undefined;
      const mine = key as unknown as CryptoKey;
      const agreed = subtle.deriveBits({ name: "X25519", public: theirs }, mine, 256);
      // The browser rejects an all-zero secret, which results from a small-order point.
      const shared = await unless("OperationError", agreed);
      return shared === undefined ? undefined : new Uint8Array(shared);
    },
    async restoreAgreementKey(stored) {
      const key = await restored(subtle, "X25519", stored);
      return key as unknown as AgreementKey;
    },
  };
}

function javascriptAgreement(
  curves: Curves,
  randomSecret: () => Uint8Array<ArrayBuffer>,
): Agreement {
  const pairOf = (secret: Uint8Array<ArrayBuffer>) =>
    agreementPair(curves.agreementPublicKey(secret), secret);
  return {
    newAgreementPair: async () => pairOf(randomSecret()),
    agreementPairFromSeed: async (seed) => pairOf(new Uint8Array(seed)),
    agree: async (key, publicKey) => curves.agree(seedOf(key as unknown as StorableKey), publicKey),
    restoreAgreementKey: async (stored) => seedOf(stored) as unknown as AgreementKey,
  };
}

type Encryption = Pick<WebSuite, "deriveKey" | "deriveBytes" | "encrypt" | "decrypt">;

function encrypting(subtle: SubtleCrypto): Encryption {
  // Opening a space derives about ten register names from one secret at once.
  const importing = new Map<string, Promise<CryptoKey>>();
  const material = (secret: Uint8Array): Promise<CryptoKey> => {
    const name = toHex(secret);
    return getOrInsert(importing, name, () =>
      subtle
        .importKey("raw", source(secret), "HKDF", false, ["deriveKey", "deriveBits"])
        .finally(() => importing.delete(name)),
    );
  };
  const hkdf = (label: string, context: Uint8Array) => ({
    name: "HKDF",
    hash: "SHA-256",
    salt: new Uint8Array(0),
    info: labelled(label, context),
  });
  const gcm = (nonce: Uint8Array, aad: Uint8Array) => ({
    name: "AES-GCM",
    iv: source(nonce),
    additionalData: source(aad),
  });

  return {
    async deriveKey(secret, label, context) {
      const from = await material(secret);
      const algorithm = { name: "AES-GCM", length: 256 };
      const usages: KeyUsage[] = ["encrypt", "decrypt"];
      const key = await subtle.deriveKey(hkdf(label, context), from, algorithm, false, usages);
      return key as unknown as EncryptionKey;
    },
    async deriveBytes(secret, label, context) {
      const from = await material(secret);
      return new Uint8Array(await subtle.deriveBits(hkdf(label, context), from, 256));
    },
    async encrypt(key, nonce, plain, aad) {
      const handle = key as unknown as CryptoKey;
      return new Uint8Array(await subtle.encrypt(gcm(nonce, aad), handle, source(plain)));
    },
    decrypt(key, nonce, encrypted, aad) {
      if (encrypted.length < tagBytes) return Promise.resolve(undefined);
      const handle = key as unknown as CryptoKey;
      // This runs for every entry, and each `async` wrapper would add three promises.
      return subtle.decrypt(gcm(nonce, aad), handle, source(encrypted)).then(bytesIn, refusedTag);
    },
  };
}

/**
 * Whether the browser supports the curve and can structured-clone its keys for storage, which
 * WebKit cannot for X25519. The test secret starts with a zero byte, because WebKitGTK can neither
 * import nor generate such keys (one in 256).
 */
async function isNative(subtle: SubtleCrypto, curve: CurveName): Promise<boolean> {
  try {
    structuredClone(await importSecret(subtle, curve, new Uint8Array(secretBytes).fill(1, 1)));
    return true;
  } catch {
    return false;
  }
}

async function restored(
  subtle: SubtleCrypto,
  curve: CurveName,
  stored: StorableKey,
): Promise<CryptoKey> {
  return stored instanceof Uint8Array ? importSecret(subtle, curve, stored) : stored;
}

function importSecret(
  subtle: SubtleCrypto,
  curve: CurveName,
  secret: Uint8Array,
  extractable = false,
): Promise<CryptoKey> {
  const pkcs8 = concatBytes(privateKeyPrefix[curve], secret);
  const usages: KeyUsage[] = curve === "Ed25519" ? ["sign"] : ["deriveBits"];
  return subtle.importKey("pkcs8", pkcs8, curve, extractable, usages);
}

/** WebCrypto exposes the public key of a secret only in an exported JWK. */
async function publicKeyOf(
  subtle: SubtleCrypto,
  curve: CurveName,
  secret: Uint8Array,
): Promise<Uint8Array<ArrayBuffer>> {
  const shown = await importSecret(subtle, curve, secret, true);
  const { x } = await subtle.exportKey("jwk", shown);
  return fromBase64Url(required(x));
}

const rawOf = async (subtle: SubtleCrypto, publicKey: CryptoKey) =>
  new Uint8Array(await subtle.exportKey("raw", publicKey));

const signingPair = (publicKey: Uint8Array<ArrayBuffer>, secret: StorableKey): SigningPair => ({
  publicKey,
  secret: secret as unknown as SigningKey,
});

const agreementPair = (publicKey: Uint8Array<ArrayBuffer>, secret: StorableKey): AgreementPair => ({
  publicKey,
  secret: secret as unknown as AgreementKey,
});

function seedOf(key: StorableKey): Uint8Array<ArrayBuffer> {
  if (key instanceof Uint8Array) return key;
  // Reachable only if a browser drops support for a curve.
  throw new Error(`this browser cannot use its own ${key.algorithm.name} key`);
}

const bytesIn = (buffer: ArrayBuffer): Uint8Array<ArrayBuffer> => new Uint8Array(buffer);

function refusedTag(error: unknown): undefined {
  if (!(error instanceof DOMException) || error.name !== "OperationError") throw error;
}

/** The value, or undefined when the platform refused with a `DOMException` of this name. */
async function unless<T>(refusal: string, answer: Promise<T>): Promise<T | undefined> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof DOMException && error.name === refusal) return undefined;
    throw error;
  }
}

function required<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("WebCrypto returned an incomplete result.");
  return value;
}

/** A safe cast: WebCrypto's types exclude only shared memory, which is never used here. */
const source = (bytes: Uint8Array) => bytes as Uint8Array<ArrayBuffer>;
