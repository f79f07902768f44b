/**
 * What search has made of messages and notes, in the database, so that it need not go through them again
 * (docs/design/search.md). Any row may be missing; none that is stale is handed out.
 *
 * A channel's words lie in stretches of Lamport time. Invariants (tests cite the numbers):
 *  1. Stretches of a channel do not overlap.
 *  2. The transaction that changes which messages a time has, or what they say, deletes the stretch of that time.
 *  3. A stretch is kept only if its channel has not changed since before it was read. Who is about to read takes a
 *     lease, and every change ends it (Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1).
 */
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import { type Key, type Kv, KvFailure, type Writing } from "./kv.ts";
import { stores } from "./stores.ts";
import { documentRow } from "./tail-rows.ts";

/** Lamport times from one to the other, with both. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface KeptStretch extends Span {
  /** Of all messages of those times. Its form is the writer's own. */
  readonly words: unknown;
}

export interface KeptNoteWords {
  /** Number of the last update of the note's tail that is in them. */
  readonly upTo: number;
  /** Its form is the writer's own. */
  readonly words: unknown;
}

const leaseKey = (space: SpaceTag, channel: DocumentId): Key => [space, "lease", channel];
/** → `from`. Beside the words, so that a change need not read those. */
const spanKey = (space: SpaceTag, channel: DocumentId, to: number): Key => {
  return [space, "span", channel, to];
};
const stretchKey = (space: SpaceTag, channel: DocumentId, to: number): Key => {
  return [space, "stretch", channel, to];
};

/** Invariant 2, in a transaction over `words`. */
export async function forgetWords(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  times: readonly number[],
): Promise<void> {
  if (times.length === 0) return;
  tx.delete(stores.words, leaseKey(space, channel));
  await deleteStretches(tx, space, channel, times);
}

async function deleteStretches(
  tx: Writing,
  space: SpaceTag,
  channel: DocumentId,
  times: readonly number[],
): Promise<void> {
  const { before } = beginningWith(space, "span", channel);
  let next: Span | undefined;
  for (const time of times.toSorted((a, b) => a - b)) {
    if (next === undefined || time > next.to) {
      const from = spanKey(space, channel, time);
      const [row] = await tx.range(stores.words, { from, before, limit: 1 });
      if (row === undefined) return;
      next = { from: row.value as number, to: partOf<number>(row.key, 3) };
    }
    if (time < next.from) continue;
    for (const keyOf of [spanKey, stretchKey]) {
      tx.delete(stores.words, keyOf(space, channel, next.to));
    }
    next = { from: Number.POSITIVE_INFINITY, to: next.to };
  }
}

/** What the disk refuses is not kept, and no failure: one that is full, or only read, is searched all the same. */
export class KeptWords {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    this.#kv = kv;
    this.#space = space;
  }

  /** The `limit` newest stretches that end at `to` or before it, the newest first. */
  async stretches(channel: DocumentId, to: number, limit: number): Promise<readonly KeptStretch[]> {
    const { from } = beginningWith(this.#space, "stretch", channel);
    const before = stretchKey(this.#space, channel, to + 1);
    const range = { from, before, limit, reverse: true };
    const rows = await this.#kv.read([stores.words], (tx) => tx.range(stores.words, range));
    return rows.map(({ value }) => value as KeptStretch);
  }

  /** The times of all stretches, the newest first, without reading their words. */
  async spans(channel: DocumentId): Promise<readonly Span[]> {
    const range = { ...beginningWith(this.#space, "span", channel), reverse: true };
    const rows = await this.#kv.read([stores.words], (tx) => tx.range(stores.words, range));
    return rows.map(({ key, value }) => ({ from: value as number, to: partOf<number>(key, 3) }));
  }

  /** Before messages are read for `keep`. It ends any other. @param lease what nobody has used before. */
  async lease(channel: DocumentId, lease: string): Promise<void> {
    await this.#write([stores.words], async (tx) => {
      tx.put(stores.words, leaseKey(this.#space, channel), lease);
    });
  }

  /** In the place of all that it overlaps. False, without effect, if the lease has ended. */
  async keep(channel: DocumentId, lease: string, stretch: KeptStretch): Promise<boolean> {
    const space = this.#space;
    const { from, to } = stretch;
    const isKept = await this.#write([stores.words], async (tx) => {
      if ((await tx.get(stores.words, leaseKey(space, channel))) !== lease) return false;
      await deleteStretches(tx, space, channel, [to]);
      for (const keyOf of [spanKey, stretchKey]) {
        tx.deleteRange(stores.words, keyOf(space, channel, from), keyOf(space, channel, to + 1));
      }
      tx.put(stores.words, spanKey(space, channel, to), from);
      tx.put(stores.words, stretchKey(space, channel, to), stretch);
      return true;
    });
    return isKept === true;
  }

  /** Of those of these notes in which nothing was written since. */
  notes(notes: readonly DocumentId[]): Promise<ReadonlyMap<DocumentId, unknown>> {
    const space = this.#space;
    return this.#kv.read([stores.words, stores.documents], async (tx) => {
      const wordsByNote = new Map<DocumentId, unknown>();
      const reading = notes.map(async (note) => {
        const [row, { last }] = await Promise.all([
          tx.get(stores.words, [space, "note", note]) as Promise<KeptNoteWords | undefined>,
          documentRow(tx, space, note),
        ]);
        if (row?.upTo === last) wordsByNote.set(note, row.words);
      });
      await Promise.all(reading);
      return wordsByNote;
    });
  }

  /** Likewise: the others may be of a space that this device has parted with meanwhile. */
  async keepNotes(rowsByNote: ReadonlyMap<DocumentId, KeptNoteWords>): Promise<void> {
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
