/**
 * The passphrase-encrypted backup file format (docs/protocol.md section 14). Argon2id (RFC 9106)
 * derives the key, with cost parameters stored in the header. Chunks are encrypted separately, so a
 * backup never has to fit in memory. Truncation and reordering are detected.
 */
import { argon2idAsync } from "@noble/hashes/argon2.js";
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { EncryptionKey, Suite } from "@skein/shared/crypto/suite.ts";
import type { Random } from "@skein/shared/env.ts";

export interface Cost {
  readonly memoryKib: number;
  readonly passes: number;
  readonly lanes: number;
}

/** RFC 9106's recommendation for limited memory. It takes a few seconds at most in a browser. */
export const usualCost: Cost = { memoryKib: 65_536, passes: 3, lanes: 4 };
/** Skein never writes a higher cost, and deriving such a key would freeze the page. */
const costMax: Cost = { memoryKib: 1_048_576, passes: 16, lanes: 16 };

const magic = new TextEncoder().encode("skein-backup");
const version = 1;
const saltBytes = 16;
const headBytes = magic.length + 1 + 4 + 1 + 1 + saltBytes;
const label = "skein/backup/1";
const chunkBytesMax = 0x1000_0000;
const nothing = new Uint8Array(0);

export type EncryptedFault = "no backup" | "newer version" | "wrong passphrase" | "damaged";
export class CannotDecrypt extends Error {
  override readonly name = "CannotDecrypt";
  readonly fault: EncryptedFault;
  constructor(fault: EncryptedFault) {
    // Untranslated: an error for developers.
    super(`The backup cannot be opened: ${fault}.`);
    this.fault = fault;
  }
}

export class EncryptingFile {
  readonly #suite: Suite;
  readonly #key: EncryptionKey;
  readonly #parts: Blob[];
  #count = 0;

  static async begin(
    suite: Suite,
    random: Random,
    passphrase: string,
    { memoryKib, passes, lanes } = usualCost,
  ): Promise<EncryptingFile> {
    const head = new Writer()
      .raw(magic)
      .u8(version)
      .u32(memoryKib)
      .u8(passes)
      .u8(lanes)
      .raw(random.bytes(saltBytes))
      .finish();
    const key = await keyOf(suite, passphrase, head, { memoryKib, passes, lanes });
    return new EncryptingFile(suite, key, head);
  }

  private constructor(suite: Suite, key: EncryptionKey, head: Uint8Array<ArrayBuffer>) {
    this.#suite = suite;
    this.#key = key;
    this.#parts = [new Blob([head])];
  }

  async add(plain: Uint8Array): Promise<void> {
    await this.#add(plain, false);
  }

  async finish(): Promise<Blob> {
    await this.#add(nothing, true);
    return new Blob(this.#parts, { type: "application/octet-stream" });
  }

  async #add(plain: Uint8Array, isLast: boolean): Promise<void> {
    const nonce = nonceOf(this.#count++, isLast);
    const encrypted = await this.#suite.encrypt(this.#key, nonce, plain, nothing);
    // The browser can keep a Blob on disk, but not an array.
    this.#parts.push(new Blob([new Writer().u32(encrypted.length).finish(), encrypted]));
  }
}

/** Yields the decrypted chunks in order. Throws `CannotDecrypt`. */
export async function* decryptFile(
  suite: Suite,
  file: Blob,
  passphrase: string,
): AsyncGenerator<Uint8Array<ArrayBuffer>> {
  const head = await bytesAt(file, 0, headBytes);
  const { cost } = readHead(head);
  const key = await keyOf(suite, passphrase, head, cost);
  let at = headBytes;
  for (let count = 0; ; count++) {
    const length = new Reader(await bytesAt(file, at, 4)).u32();
    if (length > chunkBytesMax) throw new CannotDecrypt("damaged");
    const encrypted = await bytesAt(file, at + 4, length);
    at += 4 + length;
    const plain = await suite.decrypt(key, nonceOf(count, false), encrypted, nothing);
    if (plain !== undefined) yield plain;
    else if ((await suite.decrypt(key, nonceOf(count, true), encrypted, nothing)) !== undefined)
      return;
    else throw new CannotDecrypt(count === 0 ? "wrong passphrase" : "damaged");
  }
}

function readHead(head: Uint8Array): { readonly cost: Cost } {
  const reader = new Reader(head);
  const begins = reader.raw(magic.length);
  if (magic.some((byte, at) => byte !== begins[at])) throw new CannotDecrypt("no backup");
  if (reader.u8() !== version) throw new CannotDecrypt("newer version");
  const cost: Cost = { memoryKib: reader.u32(), passes: reader.u8(), lanes: reader.u8() };
  const isValid =
    cost.memoryKib <= costMax.memoryKib &&
    cost.passes <= costMax.passes &&
    cost.lanes <= costMax.lanes &&
    cost.passes > 0 &&
    cost.lanes > 0 &&
    cost.memoryKib >= 8 * cost.lanes;
  if (!isValid) throw new CannotDecrypt("damaged");
  return { cost };
}

async function bytesAt(file: Blob, at: number, length: number): Promise<Uint8Array<ArrayBuffer>> {
  const bytes = new Uint8Array(await file.slice(at, at + length).arrayBuffer());
  if (bytes.length !== length) throw new CannotDecrypt(at === 0 ? "no backup" : "damaged");
  return bytes;
}

/** Derives the secret from a passphrase. It yields regularly, so the page stays responsive. */
export const secretOf = (
  passphrase: string,
  salt: Uint8Array,
  { memoryKib, passes, lanes }: Cost,
): Promise<Uint8Array> =>
  argon2idAsync(passphrase.normalize("NFKC"), salt, {
    m: memoryKib,
    t: passes,
    p: lanes,
    dkLen: 32,
  });

async function keyOf(
  suite: Suite,
  passphrase: string,
  head: Uint8Array,
  cost: Cost,
): Promise<EncryptionKey> {
  const salt = head.subarray(head.length - saltBytes);
  return suite.deriveKey(await secretOf(passphrase, salt, cost), label, head);
}

const nonceOf = (count: number, isLast: boolean): Uint8Array<ArrayBuffer> =>
  concatBytes(new Writer().u32(isLast ? 1 : 0).finish(), new Writer().u64(count).finish());
