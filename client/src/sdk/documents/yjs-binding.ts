/**
 * Exchanges version 1 updates with a program's `Y.Doc`, which keeps stock Yjs behaviour.
 *
 * Unsaved content is the difference between the document's clocks and deletions and those of the
 * stored updates. Origins play no part. Transactions only show where to look for new deletions,
 * because listing them all would read the whole document.
 */
import * as Y from "yjs";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import { ProviderError } from "../errors.ts";
import type { Binding, BindingContext } from "./binding.ts";
import { type ClockRange, ClockSet } from "./clock-set.ts";

type DeleteSet = ReturnType<typeof Y.createDeleteSet>;
type DecodedUpdate = ReturnType<typeof Y.decodeUpdate>;

export class YjsBinding implements Binding {
  readonly format = updateFormats.yjs;
  readonly #doc: Y.Doc;
  readonly #context: BindingContext;
  readonly #storedStructs = new ClockSet();
  readonly #storedDeletions = new ClockSet();
  /** Includes every deletion up to the last check that is not stored. */
  #deletions: ClockRange[];
  /** Each client's clock at the last check. */
  readonly #checkedTo = new Map<number, number>();
  readonly #checkedDeletions = new ClockSet();
  readonly #unchecked = new Set<Y.Transaction>();

  constructor(doc: Y.Doc, context: BindingContext) {
    this.#doc = doc;
    this.#context = context;
    this.#deletions = rangesOf(Y.createDeleteSetFromStructStore(doc.store));
    doc.on("beforeTransaction", this.#onTransaction);
    doc.on("afterTransaction", this.check);
  }

  apply(updates: readonly Uint8Array[]): readonly Uint8Array[] {
    const malformed: Uint8Array[] = [];
    const applyAll = (): void => {
      for (const update of updates) {
        try {
          const decoded = Y.decodeUpdate(update);
          checkUpdate(decoded);
          if (!this.#context.isReleased()) Y.applyUpdate(this.#doc, update);
          this.#record(decoded);
        } catch {
          malformed.push(update);
        }
      }
    };
    try {
      Y.transact(this.#doc, applyAll, this.#context.origin, false);
    } catch (error) {
      this.#context.onListenerError(error);
    }
    return malformed;
  }

  readonly check = (): void => {
    const { store, _transaction: open } = this.#doc;
    let isEdited = false;
    if (open) this.#unchecked.add(open);
    for (const transaction of this.#unchecked) {
      if (transaction !== open) this.#unchecked.delete(transaction);
      for (const range of this.#unstored(rangesOf(transaction.deleteSet))) {
        // An open transaction is checked repeatedly.
        if (this.#checkedDeletions.missing(range).length === 0) continue;
        this.#checkedDeletions.add(range);
        this.#deletions.push(range);
        isEdited ||= !isImplied(this.#doc, range);
      }
    }
    for (const client of store.clients.keys()) {
      const clock = this.#checkedTo.get(client) ?? 0;
      const len = Y.getState(store, client) - clock;
      if (len === 0) continue;
      this.#checkedTo.set(client, clock + len);
      isEdited ||= this.#storedStructs.missing({ client, clock, len }).length > 0;
    }
    if (isEdited) this.#context.onEdited();
  };

  unsaved(): Uint8Array | undefined {
    this.check();
    const gaps = [...this.#checkedTo].flatMap(
      ([client, len]) => this.#storedStructs.missing({ client, clock: 0, len })[0] ?? [],
    );
    this.#deletions = this.#unstored(this.#deletions);
    if (gaps.length === 0 && this.#deletions.every((range) => isImplied(this.#doc, range)))
      return undefined;
    return encodeEdits(this.#doc, gaps, this.#deletions);
  }

  markSaved(update: Uint8Array): void {
    this.#record(Y.decodeUpdate(update));
  }

  merge(updates: readonly Uint8Array[]): Uint8Array {
    const doc = new Y.Doc({ gc: this.#doc.gc });
    doc.transact(() => updates.forEach((update) => Y.applyUpdate(doc, update)));
    return Y.encodeStateAsUpdate(doc);
  }

  close(): void {
    this.#doc.off("beforeTransaction", this.#onTransaction);
    this.#doc.off("afterTransaction", this.check);
  }

  /**
   * A listener that throws can suppress every later event of a transaction. If one suppresses this
   * event, the transaction stays open, and `check` finds it.
   */
  readonly #onTransaction = (transaction: Y.Transaction): void => {
    this.#unchecked.add(transaction);
    queueMicrotask(() => this.#unchecked.size > 0 && this.check());
  };

  #unstored(deletions: readonly ClockRange[]): ClockRange[] {
    return deletions.flatMap((range) => this.#storedDeletions.missing(range));
  }

  #record({ structs, ds }: DecodedUpdate): void {
    for (const struct of structs) {
      const { client, clock } = struct.id;
      if (struct instanceof Y.Item || struct instanceof Y.GC)
        this.#storedStructs.add({ client, clock, len: struct.length });
    }
    for (const range of rangesOf(ds)) this.#storedDeletions.add(range);
  }
}

const rangesOf = ({ clients }: DeleteSet): ClockRange[] =>
  [...clients].flatMap(([client, ranges]) =>
    ranges.map(({ clock, len }) => ({ client, clock, len })),
  );

/** Every copy deletes a key's replaced values and a deleted parent's children without being told. */
function isImplied({ store }: Y.Doc, { client, clock, len }: ClockRange): boolean {
  const all = store.clients.get(client) ?? [];
  return all
    .slice(Y.findIndexSS(all, clock), Y.findIndexSS(all, clock + len - 1) + 1)
    .every(
      (struct) =>
        !(struct instanceof Y.Item) ||
        (struct.parent as Y.AbstractType<unknown>)._item?.deleted ||
        (struct.parentSub !== null && struct.right !== null),
    );
}

/**
 * Yjs has no suitable function: merging each edit's update takes quadratic time, and encoding from a
 * state vector repeats every deletion that the document has ever had.
 */
function encodeEdits(
  doc: Y.Doc,
  from: readonly ClockRange[],
  deletions: readonly ClockRange[],
): Uint8Array {
  const writer = new Writer().varint(from.length);
  for (const { client, clock } of from) {
    const all = doc.store.clients.get(client) ?? [];
    const structs = all.slice(Y.findIndexSS(all, clock));
    const encoder = new Y.UpdateEncoderV1();
    for (const struct of structs) struct.write(encoder, Math.max(0, clock - struct.id.clock));
    writer.varint(structs.length).varint(client).varint(clock).raw(encoder.toUint8Array());
  }
  const { clients } = Y.mergeDeleteSets([
    { clients: Map.groupBy(deletions, ({ client }) => client) },
  ]);
  writer.varint(clients.size);
  for (const [client, ranges] of clients)
    writer.varint(client).list(ranges, (to, { clock, len }) => to.varint(clock).varint(len));
  return writer.finish();
}

/** Throws for an update on which Yjs would fail after applying a part of it. */
function checkUpdate({ structs }: DecodedUpdate): void {
  for (const struct of structs) {
    const { client, clock } = struct.id;
    const isLater = (id: unknown): boolean =>
      id instanceof Y.ID && id.client === client && id.clock >= clock;
    const references =
      struct instanceof Y.Item ? [struct.origin, struct.rightOrigin, struct.parent] : [];
    if (struct.length === 0 || references.some(isLater)) throw new RangeError("invalid struct");
  }
}

const connected = new WeakSet<Y.Doc>();

/** Reports the subdocuments of `doc` that have no provider. Returns a function that stops it. */
export function watchSubdocuments(doc: Y.Doc, report: (error: ProviderError) => void): () => void {
  connected.add(doc);
  const check = (subdocument: Y.Doc): void => {
    if (connected.has(subdocument) || !subdocument.shouldLoad) return;
    const advice = "Connect it separately: space.connect(subdocument.guid, subdocument).";
    const problem = `The content of subdocument "${subdocument.guid}" is not saved or synced.`;
    report(new ProviderError("unsupported", `${problem} ${advice}`));
  };
  // The program's own listener may be about to connect them.
  const checkSoon = ({ loaded }: { readonly loaded: ReadonlySet<Y.Doc> }): void =>
    queueMicrotask(() => loaded.forEach(check));
  checkSoon({ loaded: new Set(doc.subdocs) });
  doc.on("subdocs", checkSoon);
  return () => doc.off("subdocs", checkSoon);
}
