/** Exchanges version 1 updates with a program's `Y.Doc`, which keeps stock Yjs behaviour. */
import * as Y from "yjs";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import { ProviderError } from "../errors.ts";
import type { Binding, BindingContext } from "./binding.ts";

type DeleteSet = ReturnType<typeof Y.createDeleteSet>;

export class YjsBinding implements Binding {
  readonly format = updateFormats.yjs;
  readonly #doc: Y.Doc;
  readonly #context: BindingContext;
  /** For each client with unsaved structs, the clock of the first. */
  readonly #unsavedFrom = new Map<number, number>();
  #deletions: DeleteSet[] = [];
  /** Whether the document has initial content that may not be stored. */
  #mustCompare: boolean;

  constructor(doc: Y.Doc, context: BindingContext) {
    this.#doc = doc;
    this.#context = context;
    this.#mustCompare = doc.store.clients.size > 0;
    doc.on("afterTransaction", this.#collect);
  }

  apply(updates: readonly Uint8Array[]): readonly Uint8Array[] {
    const malformed: Uint8Array[] = [];
    const applyAll = (): void => {
      for (const update of updates) {
        try {
          checkUpdate(update);
          Y.applyUpdate(this.#doc, update);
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

  unsaved(): Uint8Array | undefined {
    if (this.#mustCompare) return this.#difference();
    if (this.#unsavedFrom.size + this.#deletions.length === 0) return undefined;
    return encodeEdits(this.#doc, this.#unsavedFrom, Y.mergeDeleteSets(this.#deletions));
  }

  markSaved(): void {
    this.#mustCompare = false;
    this.#unsavedFrom.clear();
    this.#deletions = [];
  }

  merge(updates: readonly Uint8Array[]): Uint8Array {
    return Y.encodeStateAsUpdate(this.#documentOf(updates));
  }

  close(): void {
    this.#doc.off("afterTransaction", this.#collect);
  }

  readonly #collect = ({ origin, beforeState, afterState, deleteSet }: Y.Transaction): void => {
    if (origin === this.#context.origin) return;
    let isEdit = deleteSet.clients.size > 0;
    if (isEdit) this.#deletions.push(deleteSet);
    for (const [client, clock] of afterState) {
      const before = beforeState.get(client) ?? 0;
      if (clock === before) continue;
      isEdit = true;
      if (!this.#unsavedFrom.has(client)) this.#unsavedFrom.set(client, before);
    }
    if (isEdit) this.#context.onEdited();
  };

  /** State vectors omit deletions, so only applying the document shows whether it adds anything. */
  #difference(): Uint8Array | undefined {
    const stored = this.#documentOf(this.#context.stored());
    let difference: Uint8Array | undefined;
    stored.once("update", (update) => (difference = update));
    Y.applyUpdate(stored, Y.encodeStateAsUpdate(this.#doc, Y.encodeStateVector(stored)));
    return difference;
  }

  #documentOf(updates: readonly Uint8Array[]): Y.Doc {
    const doc = new Y.Doc({ gc: this.#doc.gc });
    doc.transact(() => updates.forEach((update) => Y.applyUpdate(doc, update)));
    return doc;
  }
}

/**
 * Yjs has no suitable function: merging each edit's update takes quadratic time, and encoding from a
 * state vector repeats every deletion that the document has ever had.
 */
function encodeEdits(
  doc: Y.Doc,
  from: ReadonlyMap<number, number>,
  deletions: DeleteSet,
): Uint8Array {
  const writer = new Writer().varint(from.size);
  for (const [client, clock] of from) {
    const all = doc.store.clients.get(client) ?? [];
    const structs = all.slice(Y.findIndexSS(all, clock));
    const encoder = new Y.UpdateEncoderV1();
    for (const struct of structs) struct.write(encoder, Math.max(0, clock - struct.id.clock));
    writer.varint(structs.length).varint(client).varint(clock).raw(encoder.toUint8Array());
  }
  writer.varint(deletions.clients.size);
  for (const [client, ranges] of deletions.clients)
    writer.varint(client).list(ranges, (to, { clock, len }) => to.varint(clock).varint(len));
  return writer.finish();
}

/** Throws for an update on which Yjs would fail after applying a part of it. */
function checkUpdate(update: Uint8Array): void {
  for (const struct of Y.decodeUpdate(update).structs) {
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
