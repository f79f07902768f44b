/**
 * Loads Automerge's WebAssembly. It is over a megabyte, so it is never inlined, and is fetched from
 * our origin only when a catalog (a space's list of notes and channels) changes or is edited.
 */
import wasmAddress from "@automerge/automerge/automerge.wasm?url";
import { initializeWasm } from "@automerge/automerge/slim";

let loading: Promise<void> | undefined;

/** Callers share one load, because a second instance would replace the memory of open documents. */
export function loadAutomerge(): Promise<void> {
  loading ??= initializeWasm(wasmAddress).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}
