/**
 * Encodes and validates interned Yjs updates (docs/protocol.md section 4.4). An interned update is
 * a version 1 update whose client ids are indexes into a table, which saves 8 bytes per mention of
 * an author.
 *
 * One parser handles both directions and validates every byte before Yjs sees it. The Yjs decoder
 * trusts its input: 27 bytes can hang `mergeUpdatesV2`, a false count allocates gigabytes, and a
 * gap slows down every later update.
 *
 * The format: github.com/yjs/yjs, src/utils/encoding.js and src/structs/, at 13.6.
 */
import { checkJson, skipValue, utf16Length } from "../../bytes/lib0-value.ts";
import { Malformed } from "../../bytes/malformed.ts";
import { Reader } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";

/** The clocks `start` ≤ c < `end` that an update's structs occupy under its own client id. */
export interface ClockSpan {
  readonly start: number;
  readonly end: number;
}

/** Clocks `clock` ≤ c < `clock + length` of `client` are deleted. */
export interface Deletion {
  readonly client: number;
  readonly clock: number;
  readonly length: number;
}

/** An update in parts, so that several of one client can be joined without decoding them again. */
export interface UpdateParts {
  /** Absent when the update only deletes. */
  readonly span: ClockSpan | undefined;
  readonly structCount: number;
  /** The structs alone, encoded. */
  readonly structs: Uint8Array;
  /** In the update's order, grouped by client. */
  readonly deletions: readonly Deletion[];
}

/** A fully validated update. It is safe to apply once its `needs` are met. */
export interface ResolvedUpdate extends UpdateParts {
  /** Its dependencies: for each client, the clock that the document must have reached. */
  readonly needs: ReadonlyMap<number, number>;
}

/** The maximum depth of arrays and objects in one value. Yjs reads and writes them recursively. */
const nestingMax = 32;

/**
 * Interns `update`, which may contain structs of client `own` only. It rejects whatever
 * `resolveUpdate` rejects, so that no update is sent that others would skip.
 */
export function internUpdate(update: Uint8Array, own: number): Uint8Array<ArrayBuffer> | Malformed {
  const indexByClient = new Map<number, number>([[own, 0]]);
  const parts = catchMalformed(() => {
    const parser = new UpdateParser(new Reader(update), update.length, own, (client) => {
      const known = indexByClient.get(client);
      if (known !== undefined) return { written: known, client };
      const index = indexByClient.size;
      indexByClient.set(client, index);
      return { written: index, client };
    });
    return parser.update();
  });
  if (parts instanceof Malformed) return parts;
  const table = [...indexByClient.keys()].slice(1);
  const writer = new Writer(update.length + table.length * 8 + 16);
  writer.list(table, (to, client) => to.u64(client));
  const deletions = parts.deletions.map((deletion) => ({
    ...deletion,
    client: indexByClient.get(deletion.client) ?? 0,
  }));
  return writeUpdate(writer, 0, [{ ...parts, deletions }]).finish();
}

/** Decodes an interned update, or returns why every replica skips it. Never throws. */
export function resolveUpdate(bytes: Uint8Array, own: number): ResolvedUpdate | Malformed {
  return catchMalformed(() => {
    const reader = new Reader(bytes);
    const table = reader.list(reader.remaining >>> 3, (from) => from.u64());
    if (table.length > 0 && new Set(table).add(own).size !== table.length + 1) {
      throw new Malformed("client id twice in the table");
    }
    let used = 0;
    const parser = new UpdateParser(reader, bytes.length * 2, own, (index) => {
      if (index > used) {
        used++;
        if (index > used) throw new Malformed("table not in order of first use");
      }
      const client = index === 0 ? own : table[index - 1];
      if (client === undefined) throw new Malformed("client beyond the table");
      return { written: client, client };
    });
    const update = parser.update();
    if (used !== table.length) throw new Malformed("table entry without use");
    return update;
  });
}

/** Joins contiguous, ordered updates of one client into one version 1 update. */
export function joinUpdates(client: number, updates: readonly UpdateParts[]): Uint8Array {
  return writeUpdate(new Writer(), client, updates).finish();
}

/** Writes consecutive updates as one version 1 update, without translating client ids. */
function writeUpdate(to: Writer, client: number, updates: readonly UpdateParts[]): Writer {
  const first = updates.find(({ span }) => span)?.span;
  const structCount = updates.reduce((count, each) => count + each.structCount, 0);
  if (first) to.varint(1).varint(structCount).varint(client).varint(first.start);
  else to.varint(0);
  for (const { structs } of updates) to.raw(structs);
  return to.list(runsOfClients(updates), (at, run) => {
    at.varint(run[0]?.client ?? 0);
    at.list(run, (into, { clock, length }) => into.varint(clock).varint(length));
  });
}

/** Groups consecutive deletions by client. */
function runsOfClients(updates: readonly UpdateParts[]): Deletion[][] {
  const runs: Deletion[][] = [];
  for (const { deletions } of updates) {
    for (const deletion of deletions) {
      const run = runs.at(-1);
      if (run && run[0]?.client === deletion.client) run.push(deletion);
      else runs.push([deletion]);
    }
  }
  return runs;
}

function catchMalformed<T>(read: () => T): T | Malformed {
  try {
    return read();
  } catch (error) {
    if (error instanceof Malformed) return error;
    throw error;
  }
}

/** Maps a client number in the input to the number to write and the real client id. */
type Translate = (client: number) => { readonly written: number; readonly client: number };

const hasOrigin = 0x80;
const hasRightOrigin = 0x40;
const hasParentSub = 0x20;

/** Parses a whole update struct by struct, and translates its client ids. */
class UpdateParser {
  readonly #needs = new Map<number, number>();
  readonly #deletions: Deletion[] = [];
  readonly #from: Reader;
  readonly #to: Writer;
  readonly #own: number;
  readonly #translate: Translate;

  constructor(from: Reader, capacity: number, own: number, translate: Translate) {
    this.#from = from;
    // Most updates are a few keys, which fit the writer's shared buffer.
    this.#to = new Writer(capacity < 512 ? undefined : capacity);
    this.#own = own;
    this.#translate = translate;
  }

  update(): ResolvedUpdate {
    const sections = this.#from.varint();
    if (sections > 1) throw new Malformed("structs of several clients");
    let span: ClockSpan | undefined;
    let structCount = 0;
    if (sections === 1) {
      structCount = this.#from.varint();
      span = this.#structs(structCount);
    }
    this.#deleteSet(span?.end ?? 0);
    this.#from.end();
    if (!span && this.#deletions.length === 0) throw new Malformed("update without effect");
    return {
      span,
      structCount,
      structs: this.#to.finish(),
      deletions: this.#deletions,
      needs: this.#needs,
    };
  }

  #structs(count: number): ClockSpan {
    if (count === 0) throw new Malformed("section without structs");
    if (count > this.#from.remaining) throw new Malformed("more structs than bytes");
    if (this.#translate(this.#from.varint()).client !== this.#own) {
      throw new Malformed("structs of another client");
    }
    const start = this.#from.varint();
    let clock = start;
    for (let index = 0; index < count; index++) clock = this.#struct(clock);
    return { start, end: clock };
  }

  /** Reads one struct that starts at `clock`. Returns the clock after it. */
  #struct(clock: number): number {
    const info = this.#from.u8();
    this.#to.u8(info);
    let length: number;
    if (info === 0) {
      length = this.#count();
    } else {
      if (info & hasOrigin) this.#reference(clock);
      if (info & hasRightOrigin) this.#reference(clock);
      if ((info & (hasOrigin | hasRightOrigin)) === 0) {
        const named = this.#count();
        if (named > 1) throw new Malformed("unknown form of parent");
        if (named === 1) this.#string();
        else this.#reference(clock);
        if (info & hasParentSub) this.#string();
      }
      length = this.#content(info & 0x1f);
    }
    // An empty struct would share its id with the next one.
    if (length === 0) throw new Malformed("empty struct");
    const end = clock + length;
    if (!Number.isSafeInteger(end)) throw new Malformed("clock above 2^53 − 1");
    return end;
  }

  /** Reads a struct id. Another client's is a dependency; the author's must precede `clock`. */
  #reference(clock: number): void {
    const client = this.#client();
    const at = this.#count();
    if (client !== this.#own) this.#need(client, at + 1);
    // Yjs looks up the author's own clocks unchecked, and would fail halfway through.
    else if (at >= clock) throw new Malformed("struct refers to a later one");
  }

  /** Reads an item's content. Returns how many clocks it occupies. */
  #content(kind: number): number {
    switch (kind) {
      case 1: // deleted
        return this.#count();
      case 3: // binary
        this.#bytes();
        return 1;
      case 4: // text, counted in UTF-16 units
        return this.#string();
      case 5: // embed
        this.#json();
        return 1;
      case 6: // formatting mark
        this.#string();
        this.#json();
        return 1;
      case 7: // shared type
        this.#type();
        return 1;
      case 8: {
        // values
        const values = this.#count();
        if (values > this.#from.remaining) throw new Malformed("more values than bytes");
        for (let index = 0; index < values; index++) this.#value();
        return values;
      }
      default:
        // Kinds 2 (legacy), 9 (subdocument) and 10 (gap) are not allowed.
        throw new Malformed(`content of kind ${kind}`);
    }
  }

  #type(): void {
    const kind = this.#count();
    if (kind > 6) throw new Malformed(`shared type ${kind}`);
    if (kind === 3 || kind === 5) this.#string();
  }

  /** Ranges must ascend without overlap, which keeps the work linear in the document's size. */
  #deleteSet(ownEnd: number): void {
    const clients = this.#from.varint();
    if (clients > this.#from.remaining) throw new Malformed("more clients than bytes");
    if (clients === 0) return;
    const seen = new Set<number>();
    for (let index = 0; index < clients; index++) {
      const { client } = this.#translate(this.#from.varint());
      if (seen.has(client)) throw new Malformed("client twice in the delete set");
      seen.add(client);
      const ranges = this.#from.varint();
      if (ranges === 0) throw new Malformed("client without deletions");
      if (ranges > this.#from.remaining) throw new Malformed("more deletions than bytes");
      let reached = 0;
      for (let range = 0; range < ranges; range++) reached = this.#deletion(client, reached);
      if (client !== this.#own || reached > ownEnd) this.#need(client, reached);
    }
  }

  #deletion(client: number, reached: number): number {
    const clock = this.#from.varint();
    const length = this.#from.varint();
    if (clock < reached) throw new Malformed("deletions out of order");
    if (length === 0) throw new Malformed("empty deletion");
    if (!Number.isSafeInteger(clock + length)) throw new Malformed("clock above 2^53 − 1");
    this.#deletions.push({ client, clock, length });
    return clock + length;
  }

  #need(client: number, clock: number): void {
    if ((this.#needs.get(client) ?? 0) < clock) this.#needs.set(client, clock);
  }

  #client(): number {
    const { written, client } = this.#translate(this.#from.varint());
    this.#to.varint(written);
    return client;
  }

  #count(): number {
    const count = this.#from.varint();
    this.#to.varint(count);
    return count;
  }

  #bytes(): Uint8Array {
    const length = this.#count();
    const bytes = this.#from.raw(length);
    this.#to.raw(bytes);
    return bytes;
  }

  #string(): number {
    return utf16Length(this.#bytes());
  }

  #json(): void {
    checkJson(this.#bytes(), nestingMax);
  }

  #value(): void {
    const at = this.#from.position;
    skipValue(this.#from, nestingMax);
    this.#to.raw(this.#from.since(at));
  }
}
