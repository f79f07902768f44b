/** Exchanges changes with a program's automerge-repo `DocHandle`. */
import type * as library from "@automerge/automerge/slim";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import { ProviderError } from "../errors.ts";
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

const broadcastEvent = "ephemeral-message-outbound";

export class AutomergeBinding implements Binding {
  readonly format = updateFormats.automerge;
  readonly #handle: AutomergeHandle;
  readonly #context: BindingContext;
  /** Only the stored changes. Updates are tried here first, because a bad one ruins a document. */
  #stored: Doc = Automerge.init();
  readonly #latest: () => Doc;
  #checkedHeads: readonly string[];

  /** @param latest returns the handle's document, or its last one if it is deleted or unloaded. */
  constructor(handle: AutomergeHandle, latest: () => unknown, context: BindingContext) {
    this.#handle = handle;
    this.#latest = latest as () => Doc;
    this.#context = context;
    this.#checkedHeads = Automerge.getHeads(this.#latest());
    handle.on("heads-changed", this.check);
    handle.on(broadcastEvent, this.#onBroadcast);
  }

  apply(updates: readonly Uint8Array[]): readonly Uint8Array[] {
    const valid = this.#acceptValid(updates.filter(isDecodable));
    try {
      if (!this.#context.isReleased())
        this.#handle.update(
          (doc) => Automerge.loadIncremental(doc as Doc, concatenate(valid)) as never,
        );
    } catch (error) {
      this.#context.onListenerError(error);
    }
    return valid.length === updates.length ? [] : updates.filter((each) => !valid.includes(each));
  }

  readonly check = (): void => {
    const before = this.#checkedHeads;
    this.#checkedHeads = Automerge.getHeads(this.#latest());
    const added = this.#checkedHeads.filter((head) => !before.includes(head));
    if (!Automerge.hasHeads(this.#stored, added)) this.#context.onEdited();
  };

  unsaved(): Uint8Array | undefined {
    const changes = Automerge.getChangesSince(this.#latest(), Automerge.getHeads(this.#stored))
      .map((bytes) => ({ bytes, ...Automerge.decodeChange(bytes) }))
      // A released document can lack the stored heads, which then exclude nothing.
      .filter(({ hash }) => !Automerge.hasHeads(this.#stored, [hash]));
    // Every new handle starts with an empty change, which is not an edit.
    const hasEdits = changes.some(({ ops }) => ops.length > 0);
    return hasEdits ? concatenate(changes.map(({ bytes }) => bytes)) : undefined;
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
    this.#handle.off("heads-changed", this.check);
    this.#handle.off(broadcastEvent, this.#onBroadcast);
    Automerge.free(this.#stored);
  }

  readonly #onBroadcast = (): void => {
    this.#handle.off(broadcastEvent, this.#onBroadcast);
    const problem = "Skein does not carry `handle.broadcast()`. Use `provider.awareness` instead.";
    this.#context.report(new ProviderError("unsupported", problem));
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
