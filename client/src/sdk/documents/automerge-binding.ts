/** Exchanges changes with a program's automerge-repo `DocHandle`. Import it lazily. */
import type * as library from "@automerge/automerge/slim";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import type { AutomergeHandle } from "../provider-types.ts";
import type { Binding, BindingContext } from "./binding.ts";

type Doc = library.Doc<unknown>;

let Automerge: typeof library;

/** Call this before creating a binding. */
export async function loadLibrary(): Promise<void> {
  // Bundlers accept a package that is not installed only if it is imported inside `try`.
  try {
    Automerge = await import("@automerge/automerge/slim");
  } catch (cause) {
    throw new Error("@automerge/automerge could not be loaded.", { cause });
  }
}

export class AutomergeBinding implements Binding {
  readonly format = updateFormats.automerge;
  readonly #handle: AutomergeHandle;
  readonly #context: BindingContext;
  /** Only the stored changes. Updates are tried here first, because a bad one ruins a document. */
  #stored: Doc = Automerge.init();
  /** The handle's heads after the last `apply`. */
  #appliedHeads = "";

  constructor(handle: AutomergeHandle, context: BindingContext) {
    this.#handle = handle;
    this.#context = context;
    handle.on("heads-changed", this.#onChange);
  }

  apply(updates: readonly Uint8Array[]): readonly Uint8Array[] {
    const valid = this.#acceptValid(updates.filter(isDecodable));
    try {
      this.#handle.update((doc) => {
        const updated = Automerge.loadIncremental(doc as Doc, concatenate(valid));
        this.#appliedHeads = Automerge.getHeads(updated).join();
        return updated as never;
      });
    } catch (error) {
      this.#context.onListenerError(error);
    }
    return valid.length === updates.length ? [] : updates.filter((each) => !valid.includes(each));
  }

  unsaved(): Uint8Array | undefined {
    const changes = Automerge.getChangesSince(this.#doc, Automerge.getHeads(this.#stored));
    // Every new handle starts with an empty change, which is not an edit.
    const hasEdits = changes.some((change) => Automerge.decodeChange(change).ops.length > 0);
    return hasEdits ? concatenate(changes) : undefined;
  }

  markSaved(update: Uint8Array): void {
    this.#stored = Automerge.loadIncremental(this.#stored, update);
  }

  merge(updates: readonly Uint8Array[]): Uint8Array {
    const doc = documentOf(updates);
    const merged = Automerge.save(doc);
    Automerge.free(doc);
    return merged;
  }

  close(): void {
    this.#handle.off("heads-changed", this.#onChange);
    Automerge.free(this.#stored);
  }

  get #doc(): Doc {
    return this.#handle.doc() as Doc;
  }

  readonly #onChange = (): void => {
    if (Automerge.getHeads(this.#doc).join() !== this.#appliedHeads) this.#context.onEdited();
  };

  /** Applies the updates together, which is much faster, or one by one if that fails. */
  #acceptValid(updates: readonly Uint8Array[]): readonly Uint8Array[] {
    const accepted: Uint8Array[] = [];
    const accept = (update: Uint8Array): boolean => {
      try {
        this.markSaved(update);
        accepted.push(update);
        return true;
      } catch {
        this.#stored = documentOf([...this.#context.stored(), ...accepted]);
        return false;
      }
    };
    return accept(concatenate(updates)) ? updates : updates.filter(accept);
  }
}

const concatenate = (parts: readonly Uint8Array[]): Uint8Array =>
  parts.reduce((writer, part) => writer.raw(part), new Writer()).finish();

const documentOf = (updates: readonly Uint8Array[]): Doc =>
  Automerge.load(concatenate(updates), { allowMissingChanges: true });

/** `loadIncremental` silently drops invalid bytes, and everything after them. */
function isDecodable(update: Uint8Array): boolean {
  try {
    Automerge.free(documentOf([update]));
    return true;
  } catch {
    return false;
  }
}
