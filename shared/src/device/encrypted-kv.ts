/**
 * Encrypts a `Kv` at rest. Each value is encrypted and bound to its store and key. Row keys, counts
 * and sizes stay visible, so callers work unchanged.
 *
 * Encryption must be synchronous, or an IndexedDB transaction would commit early. It therefore uses
 * a JavaScript cipher, and one that allows unlimited random nonces (XChaCha20-Poly1305,
 * draft-irtf-cfrg-xchacha-03).
 */
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { concatBytes } from "../bytes/bytes.ts";
import { Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { Random } from "../env.ts";
import {
  keysIn,
  type Durability,
  type Key,
  type Kv,
  type Range,
  type Reading,
  type Writing,
} from "./kv.ts";
import type { Segment } from "./log-segments.ts";
import type { SpareRow } from "./spares.ts";
import { stores as storeNames } from "./stores.ts";
import { readValue, writeValue } from "./value-bytes.ts";

export const rowKeyBytes = 32;
const nonceBytes = 24;
const nestingMax = 32;

export interface EncryptedRow {
  /** The number of the encryption key, starting at 1. */
  readonly sealed: number;
  readonly bytes: Uint8Array;
  /** Non-extractable `CryptoKey`s cannot be serialised, so they sit beside the ciphertext. */
  readonly handles?: readonly unknown[];
}

/** A row failed authentication: it is corrupted, or was modified or moved. */
class CorruptedRow extends Error {
  override readonly name = "SpoiltRow";
}

const none = new Uint8Array(0);
const wrongCheck = Uint8Array.of(0);

/**
 * Stand-ins for corrupted log rows. They fail their checksum, so the usual repair applies
 * (log-repair.ts). Throwing would permanently block appends to that log.
 */
const corruptedRowStandIns: ReadonlyMap<string, Segment | SpareRow> = new Map([
  [storeNames.segments, { last: 0, previous: none, bytes: none, ends: [], check: wrongCheck }],
  [storeNames.spares, { bytes: none, check: wrongCheck }],
]);

export class RowCipher {
  readonly #keys: readonly Uint8Array[];
  readonly #random: Random;

  /** @param keys oldest first. Any of them can decrypt, and the last one encrypts. */
  constructor(keys: readonly Uint8Array[], random: Random) {
    this.#keys = keys;
    this.#random = random;
  }

  encrypt(store: string, key: Key, value: unknown): EncryptedRow {
    const handles: unknown[] = [];
    const writer = new Writer();
    writeValue(writer, value, handles);
    const nonce = this.#random.bytes(nonceBytes);
    const cipher = xchacha20poly1305(
      this.#keyAt(this.#keys.length),
      nonce,
      associatedDataOf(store, key),
    );
    const bytes = concatBytes(nonce, cipher.encrypt(writer.finish()));
    const row: EncryptedRow = { sealed: this.#keys.length, bytes };
    return handles.length === 0 ? row : { ...row, handles };
  }

  /** Returns unencrypted rows unchanged. Throws if an encrypted row fails authentication. */
  decrypt(store: string, key: Key, value: unknown): unknown {
    if (!isEncrypted(value)) return value;
    const { sealed: keyCount, bytes, handles } = value;
    const [secret, associatedData] = [this.#keyAt(keyCount), associatedDataOf(store, key)];
    let plain: Uint8Array;
    try {
      const cipher = xchacha20poly1305(secret, bytes.subarray(0, nonceBytes), associatedData);
      plain = cipher.decrypt(bytes.subarray(nonceBytes));
    } catch (cause) {
      throw new CorruptedRow(`an encrypted row of ${store} is corrupted`, { cause });
    }
    return readValue(new Reader(plain), nestingMax, handles);
  }

  /** Whether the row is encrypted with the newest key. */
  isNewest(value: unknown): boolean {
    return isEncrypted(value) && value.sealed === this.#keys.length;
  }

  #keyAt(number: number): Uint8Array {
    const key = this.#keys[number - 1];
    if (key === undefined) throw new Error(`a row is encrypted with unknown key ${number}`);
    return key;
  }
}

const isEncrypted = (value: unknown): value is EncryptedRow =>
  typeof value === "object" && value !== null && "sealed" in value && "bytes" in value;

const associatedDataOf = (store: string, key: Key): Uint8Array =>
  new TextEncoder().encode(JSON.stringify([store, key]));

/** @param clear selects the rows that stay unencrypted, because they unlock the others. */
export const encryptedKv = (
  inner: Kv,
  cipher: RowCipher,
  clear: (store: string, key: Key) => boolean,
): Kv => ({
  read: (stores, body) => inner.read(stores, (tx) => body(decryptingTx(tx, cipher))),
  write: <T>(
    stores: readonly string[],
    durability: Durability,
    body: (tx: Writing) => Promise<T>,
  ) =>
    inner.write(stores, durability, (tx) =>
      body({
        ...decryptingTx(tx, cipher),
        put: (store, key, value) =>
          tx.put(store, key, clear(store, key) ? value : cipher.encrypt(store, key, value)),
        delete: (store, key) => tx.delete(store, key),
        deleteRange: (store, from, before) => tx.deleteRange(store, from, before),
      }),
    ),
  close: () => inner.close(),
});

function readRow(cipher: RowCipher, store: string, key: Key, value: unknown): unknown {
  try {
    return cipher.decrypt(store, key, value);
  } catch (error) {
    if (error instanceof CorruptedRow && corruptedRowStandIns.has(store))
      return corruptedRowStandIns.get(store);
    throw error;
  }
}

const decryptingTx = (tx: Reading, cipher: RowCipher): Reading => ({
  get: async (store, key) => readRow(cipher, store, key, await tx.get(store, key)),
  keys: (store, from, before) => keysIn(tx, store, from, before),
  range: async (store, range: Range) =>
    (await tx.range(store, range)).map(({ key, value }) => ({
      key,
      value: readRow(cipher, store, key, value),
    })),
});

const rowsPerTransaction = 32;

/** Encrypts all rows of a store that are not yet encrypted with the newest key. */
export async function encryptAll(
  inner: Kv,
  store: string,
  cipher: RowCipher,
  clear: (store: string, key: Key) => boolean,
): Promise<void> {
  let from: Key | undefined = Number.NEGATIVE_INFINITY;
  while (from !== undefined) {
    const begins: Key = from;
    from = await inner.write([store], "relaxed", async (tx) => {
      const rows = await tx.range(store, {
        from: begins,
        before: ["\uffff"],
        limit: rowsPerTransaction,
      });
      for (const { key, value } of rows) {
        if (clear(store, key) || cipher.isNewest(value)) continue;
        try {
          tx.put(store, key, cipher.encrypt(store, key, cipher.decrypt(store, key, value)));
        } catch (error) {
          // Skip a corrupted row, or all later rows would stay under an old key stored beside them.
          if (!(error instanceof CorruptedRow)) throw error;
        }
      }
      const last = rows.at(-1)?.key;
      return rows.length < rowsPerTransaction || last === undefined ? undefined : justAfter(last);
    });
  }
}

function justAfter(key: Key): Key {
  if (typeof key === "string") return `${key}\0`;
  return typeof key === "number" ? "" : [...key, Number.NEGATIVE_INFINITY];
}
