/** Exchanges version 1 updates with a program's `Y.Doc`, which keeps stock Yjs behaviour. */
import * as Y from "yjs";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import { SkeinError } from "../errors.ts";
import type { Binding, BindingContext } from "./binding.ts";

/** Merging takes quadratic time and keeps deleted content, so more is encoded from the document. */
const mergedMax = { edits: 100, bytes: 16_384 } as const;

interface Edits {
  /** The state vector before the first one. */
  readonly before: Map<number, number>;
  /** Undefined beyond `mergedMax`. */
  updates: Uint8Array[] | undefined;
  bytes: number;
}

export class YjsBinding implements Binding {
  readonly format = updateFormats.yjs;
  readonly #doc: Y.Doc;
  readonly #context: BindingContext;
  #edits: Edits | undefined;
  /** Whether the document has initial content that may not be stored. */
  #mustCompare: boolean;

  constructor(doc: Y.Doc, context: BindingContext) {
    this.#doc = doc;
    this.#context = context;
    this.#mustCompare = doc.store.clients.size > 0;
    doc.on("update", this.#onUpdate);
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
    if (this.#edits === undefined) return undefined;
    const { before, updates } = this.#edits;
    if (updates !== undefined) return Y.mergeUpdates(updates);
    return Y.encodeStateAsUpdate(this.#doc, Y.encodeStateVector(before));
  }

  markSaved(): void {
    this.#mustCompare = false;
    this.#edits = undefined;
  }

  merge(updates: readonly Uint8Array[]): Uint8Array {
    return Y.encodeStateAsUpdate(this.#documentOf(updates));
  }

  close(): void {
    this.#doc.off("update", this.#onUpdate);
  }

  readonly #onUpdate = (update: Uint8Array, origin: unknown, _: Y.Doc, at: Y.Transaction): void => {
    if (origin === this.#context.origin) return;
    const edits = (this.#edits ??= { before: at.beforeState, updates: [], bytes: 0 });
    if (edits.bytes > mergedMax.bytes || edits.updates?.length === mergedMax.edits)
      edits.updates = undefined;
    edits.updates?.push(update);
    edits.bytes += update.length;
    this.#context.onEdited();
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
export function watchSubdocuments(doc: Y.Doc, report: (error: SkeinError) => void): () => void {
  connected.add(doc);
  const check = (subdocument: Y.Doc): void => {
    if (connected.has(subdocument) || !subdocument.shouldLoad) return;
    const advice = "Connect it separately: space.connect(subdocument.guid, subdocument).";
    const problem = `The content of subdocument "${subdocument.guid}" is not saved or synced.`;
    report(new SkeinError("unsupported", `${problem} ${advice}`));
  };
  // The program's own listener may be about to connect them.
  const checkSoon = ({ loaded }: { readonly loaded: ReadonlySet<Y.Doc> }): void =>
    queueMicrotask(() => loaded.forEach(check));
  checkSoon({ loaded: new Set(doc.subdocs) });
  doc.on("subdocs", checkSoon);
  return () => doc.off("subdocs", checkSoon);
}
