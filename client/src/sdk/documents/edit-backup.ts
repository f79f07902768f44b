/**
 * Keeps uncommitted edits in `localStorage`, the only storage that a closing page can rely on. The
 * next page that opens the device commits them, or a tab that has the document open.
 */
import { fromBase64Url, toBase64Url } from "@skein/shared/bytes/base64url.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Marks } from "../../platform/ports.ts";
import { namesUnder, removeIfUnchanged } from "../../engine/core/beside-database.ts";
import { deletedDocuments, liveDocument } from "../../engine/core/deleted-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { StoredDocument } from "../../engine/core/stored-document.ts";
import type { DocumentHost } from "./binding.ts";
import { canSave } from "./space-state.ts";

/**
 * A key continues with `document/format/random/generation.id/name`. Version 0.5.0 omits the id, and
 * 0.4.0 the last two parts.
 */
const prefixOf = ({ device, replica }: SpaceCore): string => `${device.name}/unsaved/${replica}/`;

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
  #writtenKey: string | undefined;

  constructor(core: SpaceCore, document: DocumentId, format: number) {
    const { platform, env } = core.device;
    this.#storage = platform.marks;
    this.#prefix = `${prefixOf(core)}${document}/${format}/${toBase64Url(env.random.bytes(8))}`;
  }

  /**
   * Returns false without storage, or beyond its quota of a few megabytes.
   * @param place the generation and the id. It is empty until the document has downloaded.
   */
  write(updates: readonly Uint8Array[], place: string, name: string): boolean {
    if (updates.length === 0) return true;
    try {
      this.#writtenKey = `${this.#prefix}/${place}/${name}`;
      this.#storage?.setItem(this.#writtenKey, updates.map(toBase64Url).join());
      return this.#storage !== undefined;
    } catch {
      return false;
    }
  }

  clear(): void {
    if (this.#writtenKey) this.#storage?.removeItem(this.#writtenKey);
    this.#writtenKey = undefined;
  }
}

/** Commits and deletes the backups of one document, or of all. A backup that fails is kept. */
export async function commitBackups({ core, peers }: DocumentHost, document = ""): Promise<void> {
  const storage = core.device.platform.marks;
  if (storage === undefined || !canSave(core)) return;
  const prefix = prefixOf(core) + document;
  for (const rest of namesUnder(storage, prefix)) {
    const key = prefix + rest;
    try {
      const [first, format, , place = "0", ...name] = (document + rest).split("/");
      const [generation, pinned = first] = place.split(".");
      await core.ready;
      const id = pinned as DocumentId;
      const live = place ? id : liveDocument(core, await deletedDocuments(core), id);
      const stored = new StoredDocument(core, live, peers);
      stored.carrier.resume(generation === "" ? undefined : Number(generation), name.join("/"));
      await stored.read();
      // The next update is ordered after those that were read.
      stored.carrier.read();
      const text = storage.getItem(key);
      if (text && !stored.carrier.isDeleted) {
        if (name.length > 0) stored.carrier.setName(name.join("/"));
        for (const update of text.split(",")) stored.add(Number(format), fromBase64Url(update));
        await stored.commit();
      }
      removeIfUnchanged(storage, key, text);
    } catch (error) {
      core.device.onBug(error);
    }
  }
}
