/**
 * Wraps one Automerge document as an operation-based CRDT over the logs. It applies changes from
 * known authors and turns local edits into changes. Like yjs-document.ts, it validates what the
 * engine trusts: a change that Automerge itself would not have written at that point is void.
 *
 * Invariants:
 * 1. An actor's changes are applied in log order, without gaps.
 * 2. A change lists the values that it replaces as of its causal past: all of them for a set, some
 *    or all for a delete. (Setting the winner of a conflict again deletes only the losers.)
 *    Automerge does not check this, and cannot load a document that violates it.
 * 3. Changes with missing dependencies wait here, not inside Automerge.
 *
 * This class uses Automerge's low-level handle (`getBackend`). The JavaScript mirror of the
 * document would take most of the load time and is not needed.
 *
 * The platform code must first await `initializeWasm` of `@automerge/automerge/slim`.
 */
import { getBackend, init, isImmutableString, type Patch } from "@automerge/automerge/slim";
import { fromHex, toHex } from "../../bytes/bytes.ts";
import { Malformed } from "../../bytes/malformed.ts";
import { Writer } from "../../bytes/writer.ts";
import type { Applied } from "./applied.ts";
import {
  changeOperationsMax,
  type MapOperation,
  type ReadChange,
  readChange,
} from "./automerge-change.ts";
import { writeChecksummed, readChecksummed } from "./checksummed.ts";

/** Automerge's low-level API (`put`, `delete`, `getAll`, …), which takes object ids. */
export type Handle = ReturnType<typeof getBackend>;
export type { Patch } from "@automerge/automerge/slim";

/** A change from a log, with the actor id derived from the session that wrote it. */
export interface AuthoredChange {
  /** 32 hexadecimal digits. */
  readonly actor: string;
  readonly change: Uint8Array;
}

/** The actor for local edits, and how many changes it has made to this document. */
export interface WritingActor {
  readonly actor: string;
  readonly seq: number;
}

/** The initial state of a new document, which is the same on every replica. */
export interface Genesis {
  /** A change by the all-zero actor. */
  readonly change: Uint8Array;
  /** Read-only objects. A change that writes to one is void. */
  readonly sealed: ReadonlySet<string>;
  /** The only objects that may contain maps. This bounds Automerge's recursion when it reads. */
  readonly shelves: ReadonlySet<string>;
}

/** A map of scalars or, for an object in `Genesis.shelves`, of records of scalars. */
export type Fields = Readonly<Record<string, unknown>>;

interface Author {
  readonly seq: number;
  readonly maxOp: number;
}

const actorsTriedMax = 16;
const actorBytes = 16;
/** The actor of a document that is only read. */
const readOnlyActor = "00".repeat(actorBytes);

export class AutomergeDocument<Actor extends WritingActor = WritingActor> {
  readonly #genesis: Genesis;
  #handle: Handle;
  #heads: readonly string[];
  readonly #authors = new Map<string, Author>();
  /** Changes with missing dependencies, queued per actor in log order. */
  readonly #waiting = new Map<string, HeldChange[]>();
  #nextActor: (() => Actor) | undefined;
  #actor: Actor | undefined;
  readonly #formerActors = new Set<string>();
  /** Hashes of local changes that have not come back from the log. */
  readonly #unlogged = new Set<string>();
  readonly #concurrent: MapOperation[] = [];
  #damage: string | undefined;

  /** `snapshot` is a result of `snapshot()`. If it is unreadable, `damage` is set. */
  constructor(genesis: Genesis, snapshot?: Uint8Array) {
    this.#genesis = genesis;
    this.#handle = getBackend(init({ actor: readOnlyActor }));
    if (snapshot) this.#load(snapshot);
    else this.#begin(genesis.change);
    this.#heads = this.#handle.getHeads();
    this.#handle.updateDiffCursor();
  }

  #begin(change: Uint8Array): void {
    const read = readChange(change);
    if (read instanceof Malformed)
      throw new Error(`the genesis change is invalid: ${read.message}`);
    this.#integrate({ read, change });
  }

  get handle(): Handle {
    return this.#handle;
  }

  /** Sorted hashes of the newest changes. Documents with equal heads are equal. */
  get heads(): readonly string[] {
    return this.#heads;
  }

  get damage(): string | undefined {
    return this.#damage;
  }

  /** The number of changes with missing dependencies. It is 0 among honest members. */
  get waiting(): number {
    let count = 0;
    for (const queue of this.#waiting.values()) count += queue.length;
    return count;
  }

  /**
   * An encoding that is equal for equal documents: `list(head 32) ‖ list(actor 16 ‖ seq varint ‖
   * last operation varint) ‖ list(waiting actor 16 ‖ change bytes)`. Each list is ascending, and an
   * actor's waiting changes are in log order.
   */
  canonicalState(): Uint8Array<ArrayBuffer> {
    const waiting = [...this.#waiting].sort(byActor).flatMap(([, queue]) => queue);
    return new Writer(4_096)
      .list([...this.#heads].sort(), (to, head) => to.raw(fromHex(head)))
      .list([...this.#authors].sort(byActor), writeAuthor)
      .list(waiting, writeWaiting)
      .finish();
  }

  /** The number of local changes that have not come back from the log. */
  get unlogged(): number {
    return this.#unlogged.size;
  }

  get actor(): Actor | undefined {
    return this.#actor;
  }

  /** Reads the map `object` as plain values. For a conflict it returns the winner. */
  read(object: string): Fields {
    const value = unwrapStrings(this.#handle.materialize(object));
    return isRecord(value) ? value : {};
  }

  /** The patches since the last call, with paths from the root. */
  takePatches(): readonly Patch[] {
    return this.#handle.diffIncremental();
  }

  /**
   * The operations since the last call whose authors lacked some of this document's changes. One
   * that only adds or removes a losing value can have no patch.
   */
  takeConcurrent(): readonly MapOperation[] {
    return this.#concurrent.splice(0);
  }

  // Changes from the log

  /** Applies causally ordered changes, and returns an outcome for each. */
  apply(changes: readonly AuthoredChange[]): readonly Applied[] {
    const outcomes = changes.map((authored) => this.#admit(authored));
    this.#heads = this.#handle.getHeads();
    return this.#damage === undefined ? outcomes : changes.map(() => this.#damaged());
  }

  #admit({ actor, change }: AuthoredChange): Applied {
    if (this.#damage !== undefined) return this.#damaged();
    const read = readChange(change);
    if (read instanceof Malformed) return voided(read.message);
    if (read.actor !== actor) return voided("written under a foreign actor");
    const fault = faultOf(read, this.#genesis);
    if (fault !== undefined) return voided(fault);
    if (this.#handle.getChangeMetaByHash(read.hash) !== null) {
      this.#unlogged.delete(read.hash);
      return { kind: "known" };
    }
    if (actor === this.#actor?.actor) {
      if (this.#unlogged.size > 0) {
        this.#damage = "another session writes under the same actor";
        return this.#damaged();
      }
      this.#changeActor();
    }
    const held = { read, change };
    const queue = this.#waiting.get(actor);
    const verdict = queue ? waits : this.#validate(read);
    if (verdict === waits) {
      if (queue) queue.push(held);
      else this.#waiting.set(actor, [held]);
      return { kind: "waiting" };
    }
    if (verdict !== undefined) return voided(verdict);
    this.#integrate(held);
    if (this.#waiting.size > 0) this.#applyWaiting();
    return { kind: "applied" };
  }

  /** Returns undefined if the change fits the document, `waits`, or why it is invalid. */
  #validate(read: ReadChange): string | typeof waits | undefined {
    const author = this.#authors.get(read.actor) ?? { seq: 0, maxOp: 0 };
    if (read.seq !== author.seq + 1) return `change ${read.seq} of its actor, after ${author.seq}`;
    let maxOp = 0;
    for (const dep of read.deps) {
      const meta = this.#handle.getChangeMetaByHash(dep);
      if (meta === null) return waits;
      maxOp = Math.max(maxOp, meta.maxOp);
    }
    if (read.startOp !== maxOp + 1 || read.startOp <= author.maxOp) {
      return `operations from ${read.startOp}, not behind those it builds on`;
    }
    const heads = this.#handle.getHeads();
    const isNow =
      heads.length === read.deps.length && heads.every((head) => read.deps.includes(head));
    if (isNow) return this.#validateOperations(read, undefined);
    const verdict = this.#validateOperations(read, [...read.deps]);
    if (verdict === undefined) this.#concurrent.push(...read.operations);
    return verdict;
  }

  #validateOperations(
    read: ReadChange,
    past: string[] | undefined,
  ): string | typeof waits | undefined {
    const made = new Set<string>();
    const valuesBySlot = new Map<string, readonly string[]>();
    for (const [index, { action, object, key, pred }] of read.operations.entries()) {
      const slot = `${object}/${key}`;
      const here =
        valuesBySlot.get(slot) ?? (made.has(object) ? [] : this.#values(object, key, past));
      if (here === undefined) return this.#isTaken(object) ? "writes into no object" : waits;
      const left = here.filter((value) => !pred.includes(value));
      const isEachThere = here.length - left.length === pred.length;
      if (!isEachThere || (action !== "del" && left.length > 0)) {
        return "replaces other values than stood there";
      }
      const id = `${read.startOp + index}@${read.actor}`;
      valuesBySlot.set(slot, action === "del" ? left : [id]);
      if (action === "makeMap") made.add(id);
    }
    return undefined;
  }

  /** The ids of the values of `key` (several after a conflict). Undefined without the object. */
  #values(object: string, key: string, past: string[] | undefined): readonly string[] | undefined {
    try {
      return this.#handle.getAll(object, key, past).map((value) => String(value.at(-1)));
    } catch {
      return undefined;
    }
  }

  /** Whether this operation id is already used, so that no future operation can have it. */
  #isTaken(operation: string): boolean {
    const [counter, actor] = operation.split("@");
    return (this.#authors.get(actor ?? "")?.maxOp ?? 0) >= Number(counter);
  }

  #integrate({ read, change }: HeldChange): void {
    try {
      this.#handle.applyChanges([change]);
      if (this.#handle.getChangeMetaByHash(read.hash) === null)
        throw new Error("Automerge did not apply the change");
      this.#authors.set(read.actor, { seq: read.seq, maxOp: maxOpOf(read) });
    } catch (error) {
      this.#damage = error instanceof Error ? error.message : String(error);
    }
  }

  /** Applies waiting changes whose dependencies have arrived, until none is ready. */
  #applyWaiting(): void {
    let progress = true;
    while (progress) {
      progress = false;
      for (const [actor, queue] of this.#waiting) {
        let judged = 0;
        for (let next = queue[0]; next !== undefined; next = queue[judged]) {
          const verdict = this.#damage === undefined ? this.#validate(next.read) : waits;
          if (verdict === waits) break;
          if (verdict === undefined) this.#integrate(next);
          judged++;
        }
        if (judged === 0) continue;
        progress = true;
        if (judged === queue.length) this.#waiting.delete(actor);
        else queue.splice(0, judged);
      }
    }
  }

  #damaged(): Applied {
    return { kind: "damaged", reason: this.#damage ?? "unknown" };
  }

  // Local edits

  /** Enables editing as the first unused actor that `nextActor` returns. */
  write(nextActor: () => Actor): void {
    this.#nextActor = nextActor;
    this.#changeActor();
  }

  #changeActor(): void {
    if (!this.#nextActor) throw new Error("the document has no actor to write as");
    if (this.#actor) this.#formerActors.add(this.#actor.actor);
    for (let tried = 0; tried < actorsTriedMax; tried++) {
      const next = this.#nextActor();
      if ((this.#authors.get(next.actor)?.seq ?? 0) !== next.seq) continue;
      if (this.#waiting.has(next.actor) || this.#formerActors.has(next.actor)) continue;
      const handle = this.#handle.clone(next.actor);
      this.#handle.free();
      this.#handle = handle;
      this.#actor = next;
      return;
    }
    throw new Error(`no usable actor was found in ${actorsTriedMax} attempts`);
  }

  /**
   * Runs `edit` on the handle and returns the resulting change, or undefined if nothing changed.
   * The bytes depend only on the document, actor, time and edit. The change applies immediately, so
   * the caller must append changes to the log in order and retry until that succeeds.
   */
  edit(timeMs: number, edit: (handle: Handle) => void): Uint8Array<ArrayBuffer> | undefined {
    if (this.#damage !== undefined)
      throw new Error(`cannot edit a damaged document: ${this.#damage}`);
    if (!this.#actor) throw new Error("cannot edit a document without an actor");
    try {
      edit(this.#handle);
    } catch (error) {
      this.#handle.rollback();
      throw error;
    }
    const pending = this.#handle.pendingOps();
    if (pending === 0) return undefined;
    if (pending > changeOperationsMax) {
      this.#handle.rollback();
      throw new Error(
        `the change has ${pending} operations, but the limit is ${changeOperationsMax}`,
      );
    }
    this.#handle.commit(undefined, Math.floor(timeMs / 1_000));
    const change = this.#handle.getLastLocalChange();
    if (!change) throw new Error("the commit produced no change");
    const read = readChange(change);
    if (read instanceof Malformed) throw new Error(`a local change is invalid: ${read.message}`);
    const fault = faultOf(read, this.#genesis);
    if (fault !== undefined) throw new Error(`a local change is invalid: ${fault}`);
    this.#authors.set(read.actor, { seq: read.seq, maxOp: maxOpOf(read) });
    this.#unlogged.add(read.hash);
    this.#heads = this.#handle.getHeads();
    return Uint8Array.from(change);
  }

  // Snapshots

  /**
   * Serializes the document for storage and transfer, inside the envelope of `checksummed.ts`:
   * `list(actor 16 ‖ seq varint ‖ last operation varint) ‖ list(waiting actor 16 ‖ change bytes) ‖
   * Automerge document`. Throws while a local change has not come back from the log, because a
   * snapshot may hold only what is in a log.
   */
  snapshot(): Uint8Array<ArrayBuffer> {
    if (this.#damage !== undefined) throw new Error("cannot snapshot a damaged document");
    if (this.#unlogged.size > 0) throw new Error("cannot snapshot changes that are in no log");
    const waiting = [...this.#waiting.values()].flat();
    return writeChecksummed((writer) =>
      writer
        .list([...this.#authors], writeAuthor)
        .list(waiting, writeWaiting)
        .raw(this.#handle.save()),
    );
  }

  #load(snapshot: Uint8Array): void {
    const read = readChecksummed(snapshot, (reader) => {
      const authors = reader.list(reader.remaining, (from) => ({
        actor: toHex(from.raw(actorBytes)),
        author: { seq: from.varint(), maxOp: from.varint() },
      }));
      const waiting = reader.list(reader.remaining, (from) => ({
        actor: toHex(from.raw(actorBytes)),
        change: Uint8Array.from(from.bytes(from.remaining)),
      }));
      return { authors, waiting, document: reader.rest() };
    });
    if (read instanceof Malformed) {
      this.#damage = read.message;
      return;
    }
    try {
      this.#handle.loadIncremental(read.document);
      if (this.#handle.getHeads().length === 0) throw new Malformed("snapshot without a document");
    } catch (error) {
      this.#damage = error instanceof Error ? error.message : String(error);
      return;
    }
    for (const { actor, author } of read.authors) this.#authors.set(actor, author);
    this.apply(read.waiting);
  }

  /** Frees the WebAssembly memory. The document must not be used afterwards. */
  close(): void {
    this.#handle.free();
  }
}

function writeAuthor(to: Writer, [actor, { seq, maxOp }]: readonly [string, Author]): void {
  to.raw(fromHex(actor)).varint(seq).varint(maxOp);
}

function writeWaiting(to: Writer, { read, change }: HeldChange): void {
  to.raw(fromHex(read.actor)).bytes(change);
}

const byActor = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a < b ? -1 : 1;

interface HeldChange {
  readonly read: ReadChange;
  readonly change: Uint8Array;
}

/**
 * Unwraps Automerge's immutable strings. It mutates the freshly created value instead of copying
 * it, because a catalog has tens of thousands of fields.
 */
function unwrapStrings(value: unknown): unknown {
  if (isImmutableString(value)) return value.val;
  if (!isRecord(value)) return value;
  const fields: Record<string, unknown> = value;
  for (const key of Object.keys(fields)) fields[key] = unwrapStrings(fields[key]);
  return fields;
}

/** Whether the value is an Automerge map, as opposed to a timestamp or bytes. */
export const isRecord = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** The verdict for a change whose dependencies are missing. */
const waits = Symbol("waits");

const voided = (reason: string): Applied => ({ kind: "void", reason });

const maxOpOf = (read: ReadChange): number => read.startOp + read.operations.length - 1;

/** Checks that need no document state. Returns why the change is void, or undefined. */
function faultOf(read: ReadChange, { sealed, shelves }: Genesis): string | undefined {
  for (const [index, { action, object }] of read.operations.entries()) {
    if (sealed.has(object)) return "sets a key that everybody keeps as it is";
    if (action === "makeMap" && !shelves.has(object)) return "makes a map where none may be";
    const counter = Number.parseInt(object, 10);
    if (counter >= read.startOp + index) return "writes into an object made later";
  }
  return undefined;
}
