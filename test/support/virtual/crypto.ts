/**
 * The WebCrypto operations of `web-suite.ts` and the relay's `verify`, computed synchronously by
 * `node:crypto` and delivered as events. The algorithms are real; only the thread pool is gone.
 */
import {
  createCipheriv,
  createDecipheriv,
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  diffieHellman,
  hash,
  hkdfSync,
  type KeyObject,
  sign,
  verify as liveVerify,
} from "node:crypto";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { Kernel } from "./kernel.ts";

type Curve = "Ed25519" | "X25519";

interface Gcm {
  readonly iv: Uint8Array;
  readonly additionalData: Uint8Array;
}

type Derivation =
  | { readonly name: "HKDF"; readonly salt: Uint8Array; readonly info: Uint8Array }
  | { readonly name: "X25519"; readonly public: Key };

/** The import is a live binding, which changes while a kernel runs. */
const realVerify = liveVerify;
const secretBytes = 32;
const tagBytes = 16;
/** The PKCS #8 prefix (RFC 8410) that precedes a private key. */
const privateKeyPrefix: Record<Curve, Buffer> = {
  Ed25519: Buffer.from("302e020100300506032b657004220420", "hex"),
  X25519: Buffer.from("302e020100300506032b656e04220420", "hex"),
};

/** Like a `CryptoKey`, it shows no secret when it is cloned or serialised. */
class Key {
  readonly #material: KeyObject;

  constructor(material: KeyObject) {
    this.#material = material;
  }

  get object(): KeyObject {
    return this.#material;
  }
}

const publicKeys = new WeakMap<KeyObject, string>();
/** Every device and relay in the process verifies the same signatures. */
const verdicts = new RecentMap<string, boolean>(65_536);

/** In base64url. */
function publicKeyOf(key: KeyObject): string {
  const known = publicKeys.get(key) ?? key.export({ format: "jwk" }).x ?? "";
  publicKeys.set(key, known);
  return known;
}

const claimOf = (key: KeyObject, message: Uint8Array, signature: Uint8Array): string =>
  publicKeyOf(key) + hash("sha256", message, "base64") + Buffer.from(signature).toString("base64");

function isSigned(key: KeyObject, message: Uint8Array, signature: Uint8Array): boolean {
  const claim = claimOf(key, message, signature);
  const verdict = verdicts.get(claim) ?? realVerify(null, message, key, signature);
  verdicts.set(claim, verdict);
  return verdict;
}

const bufferOf = (bytes: Uint8Array): ArrayBuffer => new Uint8Array(bytes).buffer;

/** Parsing a private key takes longer than using it. */
const privateKeys = new RecentMap<string, KeyObject>(8_192);

function privateKey(pkcs8: Uint8Array): KeyObject {
  const key = Buffer.from(pkcs8).toString("hex");
  const parsed =
    privateKeys.get(key) ??
    createPrivateKey({ key, encoding: "hex", format: "der", type: "pkcs8" });
  privateKeys.set(key, parsed);
  return parsed;
}

/** Converts an OpenSSL error to the `DOMException` that WebCrypto would throw. */
function failingAs<T>(name: string, compute: () => T): T {
  try {
    return compute();
  } catch (error) {
    throw new DOMException(String(error), name);
  }
}

function importKey(format: string, bytes: Uint8Array, algorithm: string): Key {
  if (format === "pkcs8") return new Key(privateKey(bytes));
  if (algorithm === "HKDF") return new Key(createSecretKey(bytes));
  const key = { kty: "OKP", crv: algorithm, x: Buffer.from(bytes).toString("base64url") };
  return new Key(failingAs("DataError", () => createPublicKey({ key, format: "jwk" })));
}

function deriveBits(how: Derivation, key: Key): ArrayBuffer {
  if (how.name === "HKDF") return hkdfSync("sha256", key.object, how.salt, how.info, secretBytes);
  const pair = { privateKey: key.object, publicKey: how.public.object };
  return bufferOf(failingAs("OperationError", () => diffieHellman(pair)));
}

function encrypt({ iv, additionalData }: Gcm, key: Key, plain: Uint8Array): ArrayBuffer {
  const cipher = createCipheriv("aes-256-gcm", key.object, iv).setAAD(additionalData);
  return bufferOf(Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]));
}

function decrypt({ iv, additionalData }: Gcm, key: Key, sealed: Uint8Array): ArrayBuffer {
  const cipher = createDecipheriv("aes-256-gcm", key.object, iv).setAAD(additionalData);
  const plain = cipher.setAuthTag(sealed.subarray(-tagBytes)).update(sealed.subarray(0, -tagBytes));
  failingAs("OperationError", () => cipher.final());
  return bufferOf(plain);
}

const completion = (kernel: Kernel): Promise<void> =>
  kernel.sleep(kernel.cryptoMsMax === 0 ? 0 : kernel.random.fraction() * kernel.cryptoMsMax);

/** Replacements for the methods of `crypto.subtle`. */
export function virtualSubtle(kernel: Kernel): Record<string, unknown> {
  const operations: Record<string, (...args: never[]) => unknown> = {
    importKey,
    deriveBits,
    encrypt,
    decrypt,
    deriveKey: (how: Derivation, key: Key) =>
      new Key(createSecretKey(new Uint8Array(deriveBits(how, key)))),
    digest: (name: string, bytes: Uint8Array) => bufferOf(hash(name, bytes, "buffer")),
    generateKey(curve: Curve) {
      const secret = kernel.random.bytes(secretBytes);
      const key = privateKey(Buffer.concat([privateKeyPrefix[curve], secret]));
      return { privateKey: new Key(key), publicKey: new Key(createPublicKey(key)) };
    },
    exportKey(format: string, key: Key) {
      const x = publicKeyOf(key.object);
      return format === "jwk" ? { x } : bufferOf(Buffer.from(x, "base64url"));
    },
    sign(_curve: Curve, key: Key, message: Uint8Array) {
      const signature = sign(null, message, key.object);
      verdicts.set(claimOf(key.object, message, signature), true);
      return bufferOf(signature);
    },
    verify: (_curve: Curve, key: Key, signature: Uint8Array, message: Uint8Array) =>
      isSigned(key.object, message, signature),
  };
  return Object.fromEntries(
    Object.entries(operations).map(([name, compute]) => [
      name,
      async (...args: never[]) => {
        try {
          return compute(...args);
        } finally {
          await completion(kernel);
        }
      },
    ]),
  );
}

/** A replacement for `verify` of `node:crypto`, which uses the thread pool if given a callback. */
export const virtualVerify =
  (kernel: Kernel) =>
  (
    algorithm: string | null,
    message: Uint8Array,
    key: KeyObject,
    signature: Uint8Array,
    done?: (error: null, verdict: boolean) => void,
  ): boolean | undefined => {
    if (done === undefined) return realVerify(algorithm, message, key, signature);
    const verdict = isSigned(key, message, signature);
    void completion(kernel).then(() => done(null, verdict));
    return undefined;
  };
