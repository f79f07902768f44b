/**
 * Stores records that cannot be rebuilt: the device's identity, its keys and the user's settings.
 * Writes use strict durability. Each record has a format version (`form`), so later app versions
 * can upgrade it. Values are structured clones, so they may contain a `CryptoKey`.
 */
import type { Key, Kv, Reading, Writing } from "./kv.ts";

export interface RecordFormat<Value> {
  /** The format version. Increment it with every change to `Value`. */
  readonly form: number;
  /** Converts a value from an earlier format version, if a release wrote one. */
  readonly upgrade?: (value: unknown, form: number) => Value;
}

const firstFormat: RecordFormat<never> = { form: 1 };

/** Thrown for a record that a newer app version wrote. This tab must be reloaded. */
export class NewerRecord extends Error {
  override readonly name = "NewerRecord";
}

interface Row {
  readonly form: number;
  readonly value: unknown;
}

/** Records of one kind in one store, by key. */
export class Records<RecordKey extends Key, Value> {
  readonly #kv: Kv;
  readonly #store: "meta" | "spaces";
  readonly #format: RecordFormat<Value>;

  constructor(kv: Kv, store: "meta" | "spaces", form: RecordFormat<Value> = firstFormat) {
    this.#kv = kv;
    this.#store = store;
    this.#format = form;
  }

  async get(key: RecordKey): Promise<Value | undefined> {
    return this.#kv.read([this.#store], (tx) => this.read(tx, key));
  }

  /** Like `get`, within the caller's transaction. */
  async read(tx: Reading, key: RecordKey): Promise<Value | undefined> {
    return this.#valueOf(await tx.get(this.#store, key));
  }

  put(tx: Writing, key: RecordKey, value: Value): void {
    tx.put(this.#store, key, { form: this.#format.form, value } satisfies Row);
  }

  /** All records, by ascending key. Use it only on a store that holds no other kind of record. */
  async all(): Promise<readonly { readonly key: RecordKey; readonly value: Value }[]> {
    return this.#kv.read([this.#store], async (tx) => {
      const rows = await tx.range(this.#store, { from: "", before: [] });
      return rows.flatMap(({ key, value: row }) => {
        const value = this.#valueOf(row);
        return value === undefined ? [] : [{ key: key as RecordKey, value }];
      });
    });
  }

  /** Replaces the record with `change`'s result, atomically across tabs. Undefined deletes it. */
  async update(
    key: RecordKey,
    change: (value: Value | undefined) => Value | undefined,
  ): Promise<Value | undefined> {
    return this.#kv.write([this.#store], "strict", async (tx) => {
      const value = change(await this.read(tx, key));
      if (value === undefined) tx.delete(this.#store, key);
      else this.put(tx, key, value);
      return value;
    });
  }

  #valueOf(stored: unknown): Value | undefined {
    if (stored === undefined) return undefined;
    const { form, value } = stored as Row;
    if (form > this.#format.form) {
      throw new NewerRecord(
        `a record has format ${form}, but this version reads only up to ${this.#format.form}; reload the app`,
      );
    }
    if (form === this.#format.form) return value as Value;
    if (this.#format.upgrade === undefined)
      throw new Error(`a record has format ${form}, which no release wrote`);
    return this.#format.upgrade(value, form);
  }
}
