/** Reads and writes the stored search index. */
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "../device/key.ts";
import { type Kv, KvFailure, type Writing } from "../device/kv.ts";
import { stores } from "../device/stores.ts";
import { documentRow } from "../device/tail-rows.ts";
import {
  type Span,
  type IndexedRange,
  leaseKey,
  spanKey,
  rangeKey,
  deleteRanges,
} from "./search-index-rows.ts";

export interface StoredNoteIndex {
  /** The number of the note's last update that is indexed. */
  readonly upTo: number;
  /** The index, in the search code's own format. */
  readonly words: unknown;
}

/** Write failures are ignored, so search still works on a full or read-only disk. */
export class SearchIndexStore {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    this.#kv = kv;
    this.#space = space;
  }

  /** The `limit` newest ranges that end at or before `to`, newest first. */
  async stretches(
    channel: DocumentId,
    to: number,
    limit: number,
  ): Promise<readonly IndexedRange[]> {
    const { from } = beginningWith(this.#space, "stretch", channel);
    const before = rangeKey(this.#space, channel, to + 1);
    const range = { from, before, limit, reverse: true };
    const rows = await this.#kv.read([stores.words], (tx) => tx.range(stores.words, range));
    return rows.map(({ value }) => value as IndexedRange);
  }

  /** The bounds of all ranges, newest first, without reading their index data. */
  async spans(channel: DocumentId): Promise<readonly Span[]> {
    const range = { ...beginningWith(this.#space, "span", channel), reverse: true };
    const rows = await this.#kv.read([stores.words], (tx) => tx.range(stores.words, range));
    return rows.map(({ key, value }) => ({ from: value as number, to: partOf<number>(key, 3) }));
  }

  /** Call before reading messages for `keep`. Revokes other leases. @param lease a unique token. */
  async lease(channel: DocumentId, lease: string): Promise<void> {
    await this.#write([stores.words], async (tx) => {
      tx.put(stores.words, leaseKey(this.#space, channel), lease);
    });
  }

  /** Stores a range in place of all that it overlaps. False, with no change, if the lease ended. */
  async keep(channel: DocumentId, lease: string, indexedRange: IndexedRange): Promise<boolean> {
    const space = this.#space;
    const { from, to } = indexedRange;
    const isKept = await this.#write([stores.words], async (tx) => {
      if ((await tx.get(stores.words, leaseKey(space, channel))) !== lease) return false;
      await deleteRanges(tx, space, channel, [to]);
      for (const keyOf of [spanKey, rangeKey]) {
        tx.deleteRange(stores.words, keyOf(space, channel, from), keyOf(space, channel, to + 1));
      }
      tx.put(stores.words, spanKey(space, channel, to), from);
      tx.put(stores.words, rangeKey(space, channel, to), indexedRange);
      return true;
    });
    return isKept === true;
  }

  /** The indexes of those notes that have not changed since they were indexed. */
  notes(notes: readonly DocumentId[]): Promise<ReadonlyMap<DocumentId, unknown>> {
    const space = this.#space;
    return this.#kv.read([stores.words, stores.documents], async (tx) => {
      const wordsByNote = new Map<DocumentId, unknown>();
      const reading = notes.map(async (note) => {
        const [row, { last }] = await Promise.all([
          tx.get(stores.words, [space, "note", note]) as Promise<StoredNoteIndex | undefined>,
          documentRow(tx, space, note),
        ]);
        if (row?.upTo === last) wordsByNote.set(note, row.words);
      });
      await Promise.all(reading);
      return wordsByNote;
    });
  }

  /** Stores only indexes that are still current. Others may belong to a space removed meanwhile. */
  async keepNotes(rowsByNote: ReadonlyMap<DocumentId, StoredNoteIndex>): Promise<void> {
    const space = this.#space;
    await this.#write([stores.words, stores.documents], async (tx) => {
      const keeping = [...rowsByNote].map(async ([note, row]) => {
        const { last } = await documentRow(tx, space, note);
        if (last > 0 && last === row.upTo) tx.put(stores.words, [space, "note", note], row);
      });
      await Promise.all(keeping);
    });
  }

  async #write<T>(
    scope: readonly string[],
    body: (tx: Writing) => Promise<T>,
  ): Promise<T | undefined> {
    try {
      return await this.#kv.write(scope, "relaxed", body);
    } catch (error) {
      if (error instanceof KvFailure) return undefined;
      throw error;
    }
  }
}
