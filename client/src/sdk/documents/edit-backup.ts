/**
 * Keeps uncommitted edits in `localStorage`, the only storage that a closing page can rely on. The
 * next page that has the document open commits them.
 */
import { fromBase64Url, toBase64Url } from "@skein/shared/bytes/base64url.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Marks } from "../../platform/ports.ts";
import type { EngineCore } from "../../runtime/core/engine-core.ts";

/** Has the browser ask before it closes the page. Returns a function that stops it. */
export function confirmLeavingUnless(isSafe: () => boolean): () => void {
  const page: Partial<EventTarget> = globalThis;
  const confirm = (event: Event): void => {
    if (!isSafe()) event.preventDefault();
  };
  page.addEventListener?.("beforeunload", confirm);
  return () => page.removeEventListener?.("beforeunload", confirm);
}

export class EditBackup {
  readonly #storage: Marks | undefined;
  readonly #prefix: string;
  readonly #ownKey: string;
  #isWritten = false;

  constructor({ device, replica }: EngineCore, document: DocumentId, format: number) {
    this.#storage = device.platform.marks;
    this.#prefix = `${device.name}/unsaved/${replica}/${document}/${format}/`;
    this.#ownKey = this.#prefix + toBase64Url(device.env.random.bytes(8));
  }

  /** Returns false without storage, or beyond its quota of a few megabytes. */
  write(updates: readonly Uint8Array[]): boolean {
    if (updates.length === 0) return true;
    try {
      this.#storage?.setItem(this.#ownKey, updates.map(toBase64Url).join());
      this.#isWritten = true;
      return this.#storage !== undefined;
    } catch {
      return false;
    }
  }

  clear(): void {
    if (this.#isWritten) this.#storage?.removeItem(this.#ownKey);
    this.#isWritten = false;
  }

  /** Passes the edits of each earlier page to `commit`, and then deletes them. */
  async recover(commit: (updates: readonly Uint8Array[]) => Promise<void>): Promise<void> {
    const storage = this.#storage;
    if (storage === undefined) return;
    const keys = Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? "");
    for (const key of keys.filter((each) => each.startsWith(this.#prefix))) {
      if (key === this.#ownKey) continue;
      const text = storage.getItem(key);
      if (text) await commit(text.split(",").map(fromBase64Url));
      // That page may still be open, and may have added edits.
      if (storage.getItem(key) === text) storage.removeItem(key);
    }
  }
}
