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
import type { Kernel } from "./kernel.ts";
import { Memo } from "./memo.ts";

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

/** Longer ciphertexts cost more to look up than to decrypt. */
const memoizedBytesMax = 4_096;
/** Shared, because a stack trace would hold on to the devices of its run. */
const wrongTag = new DOMException("The authentication tag does not match", "OperationError");

/** Like a `CryptoKey`, it shows no secret when it is cloned or serialised. */
class Key {
  readonly #id: string;
  readonly #create: () => KeyObject;
  #object: KeyObject | undefined;

  /** @param create is called on first use, because most results are memoized. */
  constructor(id: string, create: () => KeyObject) {
    this.#id = id;
    this.#create = create;
  }

  /** The public key of a pair, or else the secret, in base64url. */
  get id(): string {
    return this.#id;
  }

  get object(): KeyObject {
    return (this.#object ??= this.#create());
  }
}

// The devices and relays in a process repeat each other's operations.
const privateKeys = new Memo<Key>(2_048);
const verdicts = new Memo<boolean>(32_768);
const derivedSecrets = new Memo<Key>(8_192);
const plaintexts = new Memo<Uint8Array | DOMException>(4_096);
const publicKeys = new WeakMap<KeyObject, Key>();

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64url");
const bufferOf = (bytes: Uint8Array): ArrayBuffer => new Uint8Array(bytes).buffer;
const exported = ({ id }: Key): ArrayBuffer => bufferOf(Buffer.from(id, "base64url"));

/** Identifies the inputs of an operation. */
function inputsOf(key: Key, ...parts: Uint8Array[]): string {
  const lengths = parts.map(({ length }) => length);
  return `${key.id} ${lengths.join()} ${Buffer.concat(parts).toString("latin1")}`;
}

const claimOf = (key: Key, message: Uint8Array, signature: Uint8Array): string =>
  key.id + hash("sha256", message, "base64") + textOf(signature);

const isSigned = (key: Key, message: Uint8Array, signature: Uint8Array): boolean =>
  verdicts.get(claimOf(key, message, signature), () =>
    realVerify(null, message, key.object, signature),
  );

const asymmetricKey = (object: KeyObject): Key =>
  new Key(object.export({ format: "jwk" }).x ?? "", () => object);

const privateKey = (pkcs8: Uint8Array): Key =>
  privateKeys.get(textOf(pkcs8), () =>
    asymmetricKey(createPrivateKey({ key: Buffer.from(pkcs8), format: "der", type: "pkcs8" })),
  );

const publicKey = (crv: string, x: string): Key =>
  new Key(x, () => createPublicKey({ key: { kty: "OKP", crv, x }, format: "jwk" }));

function secretKey(bytes: Uint8Array): Key {
  const id = textOf(bytes);
  return new Key(id, () => createSecretKey(id, "base64url"));
}

function importKey(format: string, bytes: Uint8Array, algorithm: string): Key {
  if (format === "pkcs8") return privateKey(bytes);
  if (algorithm === "HKDF") return secretKey(bytes);
  if (bytes.length !== secretBytes) throw new DOMException("Invalid key length", "DataError");
  return publicKey(algorithm, textOf(bytes));
}

function deriveKey(how: Derivation, key: Key): Key {
  if (how.name === "X25519") return agree(key, how.public);
  return derivedSecrets.get(inputsOf(key, how.salt, how.info), () =>
    secretKey(new Uint8Array(hkdfSync("sha256", key.object, how.salt, how.info, secretBytes))),
  );
}

function agree(ours: Key, theirs: Key): Key {
  // Both sides derive the same secret.
  return derivedSecrets.get([ours.id, theirs.id].sort().join(), () => {
    try {
      return secretKey(diffieHellman({ privateKey: ours.object, publicKey: theirs.object }));
    } catch (error) {
      throw new DOMException(String(error), "OperationError");
    }
  });
}

function encrypt({ iv, additionalData }: Gcm, key: Key, plain: Uint8Array): ArrayBuffer {
  const cipher = createCipheriv("aes-256-gcm", key.object, iv).setAAD(additionalData);
  const encrypted = Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  if (encrypted.length <= memoizedBytesMax)
    plaintexts.set(inputsOf(key, iv, additionalData, encrypted), Buffer.from(plain));
  return bufferOf(encrypted);
}

function decrypt({ iv, additionalData }: Gcm, key: Key, encrypted: Uint8Array): ArrayBuffer {
  const open = (): Uint8Array | DOMException => {
    const cipher = createDecipheriv("aes-256-gcm", key.object, iv).setAAD(additionalData);
    cipher.setAuthTag(encrypted.subarray(-tagBytes));
    const plain = cipher.update(encrypted.subarray(0, -tagBytes));
    try {
      cipher.final();
      return plain;
    } catch {
      return wrongTag;
    }
  };
  const result =
    encrypted.length <= memoizedBytesMax
      ? plaintexts.get(inputsOf(key, iv, additionalData, encrypted), open)
      : open();
  if (result instanceof DOMException) throw result;
  return bufferOf(result);
}

const completion = (kernel: Kernel): Promise<void> =>
  kernel.sleep(kernel.cryptoMsMax === 0 ? 0 : kernel.random.fraction() * kernel.cryptoMsMax);

/** Replacements for the methods of `crypto.subtle`. */
export function virtualSubtle(kernel: Kernel): Record<string, unknown> {
  const operations: Record<string, (...args: never[]) => unknown> = {
    importKey,
    deriveKey,
    encrypt,
    decrypt,
    deriveBits: (how: Derivation, key: Key) => exported(deriveKey(how, key)),
    digest: (name: string, bytes: Uint8Array) => bufferOf(hash(name, bytes, "buffer")),
    generateKey(curve: Curve) {
      const secret = kernel.random.bytes(secretBytes);
      const key = privateKey(Buffer.concat([privateKeyPrefix[curve], secret]));
      return { privateKey: key, publicKey: publicKey(curve, key.id) };
    },
    exportKey: (format: string, key: Key) => (format === "jwk" ? { x: key.id } : exported(key)),
    sign(_curve: Curve, key: Key, message: Uint8Array) {
      const signature = sign(null, message, key.object);
      verdicts.set(claimOf(key, message, signature), true);
      return bufferOf(signature);
    },
    verify: (_curve: Curve, key: Key, signature: Uint8Array, message: Uint8Array) =>
      isSigned(key, message, signature),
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
    const known = publicKeys.get(key) ?? asymmetricKey(key);
    publicKeys.set(key, known);
    const verdict = isSigned(known, message, signature);
    void completion(kernel).then(() => done(null, verdict));
    return undefined;
  };
