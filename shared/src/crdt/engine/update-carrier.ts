/**
 * Stores the opaque updates of a program's document in a Yjs document, the *carrier*
 * (docs/protocol/documents.md). Every version syncs and snapshots a carrier as it does a note, and
 * Yjs discards the bytes of deleted updates. A *generation* can end (end-generation.ts), and
 * the next one starts empty.
 */
import * as Y from "yjs";
import { concatBytes } from "../../bytes/bytes.ts";
import { isMalformed, type Malformed } from "../../bytes/malformed.ts";
import { decode } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";

export const updateFormats = { yjs: 1, automerge: 2 } as const;

export interface CarriedUpdate {
  readonly format: number;
  /** Sorts an update after those that it depends on. CRDTs are slow in any other order. */
  readonly order: number;
  readonly bytes: Uint8Array;
  /** The carrier's items that hold it. */
  readonly chunks: readonly Uint8Array[];
}

interface Chunk extends Omit<CarriedUpdate, "chunks"> {
  readonly index: number;
  readonly count: number;
}

/** A chunk must fit into one operation. */
const chunkBytesMax = 48_000;

export class UpdateCarrier {
  readonly doc: Y.Doc;
  /** Set once an update is read or added, so that edits of deleted content stay out of the next. */
  pinnedGeneration: number | undefined;
  /**
   * The document's name, until its content is loaded. Updates that are added meanwhile are *early*:
   * their generation is unknown, and they depend on no stored content.
   */
  earlyName: string | undefined;
  readonly #generations: Y.Map<unknown>;
  /** Keyed by their last chunk. */
  readonly #decoded = new WeakMap<Uint8Array, CarriedUpdate>();
  #own: Y.Array<unknown> | undefined;
  #lastOrder = 0;

  constructor(doc: Y.Doc) {
    this.doc = doc;
    this.#generations = doc.getMap("generations");
  }

  /** Continues `generation`, or adds early updates if it is unknown. */
  resume(generation: number | undefined, name: string): void {
    this.pinnedGeneration = generation;
    if (generation === undefined) this.earlyName = name;
  }

  get generation(): number {
    let first = 0;
    while (this.#generations.has(`${first}/deleted`)) first++;
    return this.pinnedGeneration ?? first;
  }

  get isDeleted(): boolean {
    return this.#generations.has(`${this.generation}/deleted`);
  }

  /** Any editor can set it, so compare it with the document's id. */
  get name(): unknown {
    return (
      this.#generations.get(`${this.generation}/name`) ?? this.#writerLists().find(isEarly)?.get(0)
    );
  }

  setName(name: string): void {
    if (this.name !== name && !this.isDeleted)
      this.#generations.set(`${this.generation}/name`, name);
  }

  /** The complete updates, in order. Each call returns the same object for the same update. */
  read(): CarriedUpdate[] {
    const updates = this.#writerLists()
      .flatMap((list) => list.toArray().flatMap((_, at, items) => this.#endingAt(items, at) ?? []))
      .sort((a, b) => a.order - b.order);
    this.#lastOrder = Math.max(this.#lastOrder, updates.at(-1)?.order ?? 0);
    if (updates.length > 0) this.#pin();
    return updates;
  }

  /** @param replaced updates that `bytes` includes, in order. They are deleted. */
  add(format: number, bytes: Uint8Array, replaced: readonly CarriedUpdate[] = []): CarriedUpdate {
    this.#pin();
    this.#lastOrder = Math.min(this.#lastOrder + 1, Number.MAX_SAFE_INTEGER);
    const order = replaced[0]?.order ?? this.#lastOrder;
    const count = Math.ceil(bytes.length / chunkBytesMax);
    const encoded = Array.from({ length: count }, (_, index) => {
      const part = bytes.subarray(index * chunkBytesMax, (index + 1) * chunkBytesMax);
      return new Writer().u8(format).varint(order).varint(index).varint(count).raw(part).finish();
    });
    const chunks = this.doc.transact(() => {
      if (
        this.#own === undefined ||
        this.#own._item?.deleted ||
        (isEarly(this.#own) && this.earlyName === undefined)
      ) {
        this.#own = new Y.Array();
        this.#lists().push([this.#own]);
        if (this.earlyName !== undefined) this.#own.push([this.earlyName]);
      }
      this.#own.push(encoded);
      if (replaced.length > 0) this.#delete(new Set(replaced.flatMap((each) => each.chunks)));
      // Yjs stores copies, and chunks are found by identity.
      return this.#own.slice(this.#own.length - count) as Uint8Array[];
    });
    const update = { format, order, bytes, chunks };
    const last = chunks.at(-1);
    if (last !== undefined) this.#decoded.set(last, update);
    return update;
  }

  #pin(): void {
    if (this.earlyName === undefined) this.pinnedGeneration = this.generation;
  }

  /** One list per writer, because Yjs merges the tombstones of adjacent items by one client. */
  #lists(generation = this.generation): Y.Array<unknown> {
    return this.doc.getArray(generation === 0 ? "updates" : `updates/${generation}`);
  }

  #writerLists(generation = this.generation): Y.Array<unknown>[] {
    const lists = this.#lists(generation)
      .toArray()
      .filter((list) => list instanceof Y.Array);
    return generation === 0 ? lists : [...this.#writerLists(0).filter(isEarly), ...lists];
  }

  #delete(chunks: ReadonlySet<unknown>): void {
    for (const list of this.#writerLists()) {
      const items = list.toArray();
      for (let at = items.length - 1; at >= 0; at--) if (chunks.has(items[at])) list.delete(at);
    }
  }

  /** The update whose last chunk is `items[at]`, if there is one. */
  #endingAt(items: readonly unknown[], at: number): CarriedUpdate | undefined {
    const item = items[at];
    if (!(item instanceof Uint8Array)) return undefined;
    const known = this.#decoded.get(item);
    if (known !== undefined) return known;
    const last = decodeChunk(item);
    if (isMalformed(last) || last.index !== last.count - 1 || last.index > at) return undefined;
    const chunks: Uint8Array[] = [];
    const parts: Uint8Array[] = [];
    for (let index = 0; index < last.count; index++) {
      const each = items[at - last.index + index];
      if (!(each instanceof Uint8Array)) return undefined;
      const chunk = decodeChunk(each);
      if (isMalformed(chunk) || chunk.index !== index || chunk.count !== last.count)
        return undefined;
      chunks.push(each);
      parts.push(chunk.bytes);
    }
    const update = { format: last.format, order: last.order, bytes: concatBytes(...parts), chunks };
    this.#decoded.set(item, update);
    return update;
  }
}

const isEarly = (list: Y.Array<unknown>): boolean => typeof list.get(0) === "string";

const decodeChunk = (chunk: Uint8Array): Chunk | Malformed =>
  decode(chunk, (reader) => ({
    format: reader.u8(),
    order: reader.varint(),
    index: reader.varint(),
    count: reader.varint(),
    bytes: reader.rest(),
  }));
