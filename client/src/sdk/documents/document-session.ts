/**
 * Moves updates between a program's document and its stored copy, and compacts that copy.
 *
 * Invariants:
 * 1. Refused edits stay in the program's document. They are stored with the next accepted one,
 *    which depends on them.
 * 2. Compaction replaces only updates that were applied here. A newer library may read the others.
 */
import type { CarriedUpdate } from "@skein/shared/crdt/engine/update-carrier.ts";
import type { StoredDocument } from "../../engine/core/stored-document.ts";
import { ProviderError } from "../errors.ts";
import type { Bind, Binding, BindingContext } from "./binding.ts";

const documentBytesMax = 8 * 2 ** 20;
/** Loading an update takes about as long as this many more bytes would. */
const updateOverheadBytes = 64;
/** Compaction must save at least this much, and at least half. */
const savingBytesMin = 16_384;

export class DocumentSession {
  readonly stored: StoredDocument;
  readonly binding: Binding;
  readonly #outcomes = new WeakMap<CarriedUpdate, "applied" | "skipped">();
  /** The document's size when it was last merged here. */
  #mergedBytes = 0;
  #receivedSinceMerge = 0;
  #addedSinceMerge = 0;

  constructor(stored: StoredDocument, bind: Bind, context: Omit<BindingContext, "stored">) {
    this.stored = stored;
    this.binding = bind({ ...context, stored: () => bytesOf(this.#applied) });
  }

  get unapplied(): CarriedUpdate[] {
    return this.stored.updates.filter((update) => !this.#outcomes.has(update));
  }

  /** Applies the stored updates that are new. Returns an error if it skipped any. */
  applyNew(): ProviderError | undefined {
    const updates = this.unapplied;
    const readable = updates.filter(({ format }) => format === this.binding.format);
    const malformed = new Set(readable.length > 0 ? this.binding.apply(bytesOf(readable)) : []);
    for (const update of updates) {
      const isApplied = update.format === this.binding.format && !malformed.has(update.bytes);
      this.#outcomes.set(update, isApplied ? "applied" : "skipped");
      this.#receivedSinceMerge += update.bytes.length;
    }
    if (malformed.size > 0)
      return new ProviderError("malformed", `Malformed updates were skipped: ${malformed.size}.`);
    if (readable.length === updates.length) return undefined;
    return new ProviderError(
      "unsupported",
      "Another kind of document (Yjs or Automerge) has this name too. Its updates were skipped.",
    );
  }

  /** Adds the result of `binding.unsaved` to `stored`. Throws if the document is too large. */
  add(edits: Uint8Array): void {
    const added = this.#addedSinceMerge + costOf([edits]);
    // Only own edits count, or concurrent compactions would keep triggering each other.
    const hasDoubled = added > this.#mergedBytes + savingBytesMin;
    if (hasDoubled || !this.surelyFits(edits)) {
      this.#merge([edits]);
    } else {
      this.#add(edits);
      this.#addedSinceMerge = added;
    }
    this.binding.markSaved(edits);
  }

  surelyFits(edits: Uint8Array): boolean {
    const bytesMax = this.#mergedBytes + this.#receivedSinceMerge + this.#addedSinceMerge;
    return bytesMax + edits.length <= documentBytesMax;
  }

  /** Finds the waste that `add` cannot predict: deleted content and other writers' updates. */
  compact(): void {
    if (this.#addedSinceMerge > 0 && costOf(bytesOf(this.#applied)) > savingBytesMin)
      this.#merge([]);
  }

  get #applied(): CarriedUpdate[] {
    return this.stored.updates.filter((update) => this.#outcomes.get(update) === "applied");
  }

  /** Adds the edits, or replaces all updates with a merged one if that saves enough. */
  #merge(edits: readonly Uint8Array[]): void {
    const applied = this.#applied;
    const all = [...bytesOf(applied), ...edits];
    const merged = this.binding.merge(all);
    if (edits.length > 0 && merged.length > documentBytesMax) {
      throw new ProviderError(
        "too-large",
        `The document has ${merged.length} bytes, and the limit is ${documentBytesMax} (8 MiB). Its latest changes stay in memory, and are saved once it is smaller.`,
      );
    }
    if (costOf(all) > 2 * merged.length + savingBytesMin) this.#add(merged, applied);
    else for (const update of edits) this.#add(update);
    this.#mergedBytes = merged.length;
    this.#receivedSinceMerge = 0;
    this.#addedSinceMerge = 0;
  }

  #add(bytes: Uint8Array, replaced?: readonly CarriedUpdate[]): void {
    this.#outcomes.set(this.stored.add(this.binding.format, bytes, replaced), "applied");
  }
}

const bytesOf = (updates: readonly CarriedUpdate[]): Uint8Array[] =>
  updates.map(({ bytes }) => bytes);

const costOf = (updates: readonly Uint8Array[]): number =>
  updates.reduce((sum, { length }) => sum + length + updateOverheadBytes, 0);
