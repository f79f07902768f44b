/**
 * A database whose rows nobody can read without their key: what stands under which key of which store is sealed,
 * and bound to that place. Keys of rows, and how many there are and how large, stay in clear, so that everything
 * above goes on as it is. Sealing must not wait, or an IndexedDB transaction would be over meanwhile: hence a
 * cipher in JavaScript, and one whose nonces may be drawn for ever (XChaCha20-Poly1305,
 * draft-irtf-cfrg-xchacha-03).
 */
import { xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import { concatBytes } from "../bytes/bytes.ts";
import { Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { Random } from "../env.ts";
import type { Durability, Key, Kv, Range, Reading, Writing } from "./kv.ts";
import type { Segment } from "./log-segments.ts";
import type { SpareRow } from "./spares.ts";
import { stores as storeNames } from "./stores.ts";
import { readValue, writeValue } from "./value-bytes.ts";

export const rowKeyBytes = 32;
const nonceBytes = 24;
const nestingMax = 32;

export interface SealedRow {
  /** Which of the keys, from 1 on. */
  readonly sealed: number;
  readonly bytes: Uint8Array;
  /** Keys that the browser hands out to nobody. */
  readonly handles?: readonly unknown[];
}

/** The disk has spoilt it, or somebody has changed or moved it. */
class SpoiltRow extends Error {
  override readonly name = "SpoiltRow";
}

const none = new Uint8Array(0);
const wrongCheck = Uint8Array.of(0);

/**
 * What a spoilt row of a log is read as: one that fails its own check, and so is mended as it would be without a
 * seal (log-repair.ts). To throw would keep everybody from adding to that log, for good.
 */
const spoiltRows: ReadonlyMap<string, Segment | SpareRow> = new Map([
  [storeNames.segments, { last: 0, previous: none, bytes: none, ends: [], check: wrongCheck }],
  [storeNames.spares, { bytes: none, check: wrongCheck }],
]);

/** Seals and opens single rows, by the newest of several keys. */
export class RowSeal {
  readonly #keys: readonly Uint8Array[];
  readonly #random: Random;

  /** @param keys oldest first: rows may be sealed under any of them, and are under the last from now on. */
  constructor(keys: readonly Uint8Array[], random: Random) {
    this.#keys = keys;
    this.#random = random;
  }

  seal(store: string, key: Key, value: unknown): SealedRow {
    const handles: unknown[] = [];
    const writer = new Writer();
    writeValue(writer, value, handles);
    const nonce = this.#random.bytes(nonceBytes);
    const cipher = xchacha20poly1305(this.#keyAt(this.#keys.length), nonce, placeOf(store, key));
    const bytes = concatBytes(nonce, cipher.encrypt(writer.finish()));
    const row: SealedRow = { sealed: this.#keys.length, bytes };
    return handles.length === 0 ? row : { ...row, handles };
  }

  /** Rows from before anything was sealed are as they were. Throws for what has changed since. */
  open(store: string, key: Key, value: unknown): unknown {
    if (!isSealed(value)) return value;
    const { sealed, bytes, handles } = value;
    const [secret, place] = [this.#keyAt(sealed), placeOf(store, key)];
    let plain: Uint8Array;
    try {
      const cipher = xchacha20poly1305(secret, bytes.subarray(0, nonceBytes), place);
      plain = cipher.decrypt(bytes.subarray(nonceBytes));
    } catch (cause) {
      throw new SpoiltRow(`a sealed row of ${store} is not what was written`, { cause });
    }
    return readValue(new Reader(plain), nestingMax, handles);
  }

  /** Sealed under the newest key. */
  isNewest(value: unknown): boolean {
    return isSealed(value) && value.sealed === this.#keys.length;
  }

  #keyAt(number: number): Uint8Array {
    const key = this.#keys[number - 1];
    if (key === undefined) throw new Error(`a row that is sealed under key ${number}`);
    return key;
  }
}

const isSealed = (value: unknown): value is SealedRow =>
  typeof value === "object" && value !== null && "sealed" in value && "bytes" in value;

const placeOf = (store: string, key: Key): Uint8Array =>
  new TextEncoder().encode(JSON.stringify([store, key]));

/** @param clear rows that stay readable: what says how the others are opened. */
export const sealedKv = (
  inner: Kv,
  seal: RowSeal,
  clear: (store: string, key: Key) => boolean,
): Kv => ({
  read: (stores, body) => inner.read(stores, (tx) => body(openingTx(tx, seal))),
  write: <T>(
    stores: readonly string[],
    durability: Durability,
    body: (tx: Writing) => Promise<T>,
  ) =>
    inner.write(stores, durability, (tx) =>
      body({
        ...openingTx(tx, seal),
        put: (store, key, value) =>
          tx.put(store, key, clear(store, key) ? value : seal.seal(store, key, value)),
        delete: (store, key) => tx.delete(store, key),
        deleteRange: (store, from, before) => tx.deleteRange(store, from, before),
      }),
    ),
  close: () => inner.close(),
});

function readRow(seal: RowSeal, store: string, key: Key, value: unknown): unknown {
  try {
    return seal.open(store, key, value);
  } catch (error) {
    if (error instanceof SpoiltRow && spoiltRows.has(store)) return spoiltRows.get(store);
    throw error;
  }
}

const openingTx = (tx: Reading, seal: RowSeal): Reading => ({
  get: async (store, key) => readRow(seal, store, key, await tx.get(store, key)),
  range: async (store, range: Range) =>
    (await tx.range(store, range)).map(({ key, value }) => ({
      key,
      value: readRow(seal, store, key, value),
    })),
});

const rowsAtOnce = 32;

/** Goes over all rows of a store, and seals those that are not sealed under the newest key yet. */
export async function sealAll(
  inner: Kv,
  store: string,
  seal: RowSeal,
  clear: (store: string, key: Key) => boolean,
): Promise<void> {
  let from: Key | undefined = Number.NEGATIVE_INFINITY;
  while (from !== undefined) {
    const begins: Key = from;
    from = await inner.write([store], "relaxed", async (tx) => {
      const rows = await tx.range(store, { from: begins, before: ["\uffff"], limit: rowsAtOnce });
      for (const { key, value } of rows) {
        if (clear(store, key) || seal.isNewest(value)) continue;
        try {
          tx.put(store, key, seal.seal(store, key, seal.open(store, key, value)));
        } catch (error) {
          // Or all behind it would stay under a key that has lain beside them.
          if (!(error instanceof SpoiltRow)) throw error;
        }
      }
      const last = rows.at(-1)?.key;
      return rows.length < rowsAtOnce || last === undefined ? undefined : justAfter(last);
    });
  }
}

function justAfter(key: Key): Key {
  if (typeof key === "string") return `${key}\0`;
  return typeof key === "number" ? "" : [...key, Number.NEGATIVE_INFINITY];
}
