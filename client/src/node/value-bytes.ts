/**
 * Values as bytes, by V8's own structured clone, which reads whatever an older V8 has written (IndexedDB in
 * Chromium rests on it). Two things are ours: of a view only its own bytes are kept, and private keys are kept
 * as PKCS #8. A browser holds those where no page can read them; here the permissions of the file guard them.
 */
import { createPrivateKey, KeyObject, type webcrypto } from "node:crypto";
import { Deserializer, Serializer } from "node:v8";

const bytesTag = 1;
const keyTag = 2;

type PrivateKey = webcrypto.CryptoKey;

/** Its methods with an underscore are documented, and missing in the types. */
interface HostObjects {
  _setTreatArrayBufferViewsAsHostObjects(treat: boolean): void;
}

class ValueWriter extends Serializer {
  constructor() {
    super();
    (this as unknown as HostObjects)._setTreatArrayBufferViewsAsHostObjects(true);
  }

  _writeHostObject(value: unknown): void {
    if (value instanceof Uint8Array) this.#write(bytesTag, value);
    else if (value instanceof CryptoKey && value.type === "private") {
      const key = KeyObject.from(value as PrivateKey);
      this.#write(keyTag, key.export({ format: "der", type: "pkcs8" }));
    } else throw new TypeError(`${String(value)} cannot be stored`);
  }

  #write(tag: number, bytes: Uint8Array): void {
    this.writeUint32(tag);
    this.writeUint32(bytes.length);
    this.writeRawBytes(bytes);
  }
}

class ValueReader extends Deserializer {
  _readHostObject(): unknown {
    const tag = this.readUint32();
    // A copy: what comes is a view of the whole row.
    const bytes = new Uint8Array(this.readRawBytes(this.readUint32()));
    if (tag === bytesTag) return bytes;
    if (tag !== keyTag) throw new Error(`a stored value with a part of kind ${tag}`);
    return restoreKey(bytes);
  }
}

/** Throws for functions, symbols and other things that no database stores. */
export function bytesOfValue(value: unknown): Uint8Array {
  const writer = new ValueWriter();
  writer.writeHeader();
  writer.writeValue(value);
  return writer.releaseBuffer();
}

export function valueOfBytes(bytes: Uint8Array): unknown {
  const reader = new ValueReader(bytes);
  reader.readHeader();
  return reader.readValue();
}

/** Usable, and to be written again. */
function restoreKey(pkcs8: Uint8Array): PrivateKey {
  const key = createPrivateKey({ key: Buffer.from(pkcs8), format: "der", type: "pkcs8" });
  return key.asymmetricKeyType === "ed25519"
    ? key.toCryptoKey("Ed25519", true, ["sign"])
    : key.toCryptoKey("X25519", true, ["deriveBits"]);
}

/** WebCrypto whose new key pairs can be written to a file. */
export function storableCrypto(): Crypto {
  const { subtle } = crypto;
  const storable = new Proxy(subtle, {
    get(target, name) {
      if (name === "generateKey") {
        return (algorithm: AlgorithmIdentifier, _extractable: boolean, usages: KeyUsage[]) =>
          target.generateKey(algorithm, true, usages);
      }
      const member: unknown = Reflect.get(target, name, target);
      return typeof member === "function" ? (member.bind(target) as unknown) : member;
    },
  });
  return {
    subtle: storable,
    getRandomValues: (array) => crypto.getRandomValues(array),
    randomUUID: () => crypto.randomUUID(),
  };
}
