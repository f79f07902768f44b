/**
 * Stores the files attached to an unsent message, so any tab that opens the channel restores them
 * with the draft text. Their chunks are in the file store (file-store.ts).
 */
import { type AttachedFile, objectsOf } from "../chat/file.ts";
import { nameOfObject } from "../crypto/encrypted-object.ts";
import type { BlobId, DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith } from "../device/key.ts";
import type { Kv } from "../device/kv.ts";
import { stores } from "../device/stores.ts";

interface DraftFile {
  readonly file: AttachedFile;
  /** The sort position: files are listed in the order they were attached. */
  readonly place: number;
}

export class DraftFiles {
  readonly #kv: Kv;
  readonly #space: SpaceTag;

  constructor(kv: Kv, space: SpaceTag) {
    this.#kv = kv;
    this.#space = space;
  }

  async of(channel: DocumentId): Promise<readonly AttachedFile[]> {
    return (await this.#rows(this.#space, channel)).map(({ file }) => file);
  }

  /** The ids of all files and previews that the space's drafts refer to. */
  async names(): Promise<ReadonlySet<BlobId>> {
    const rows = await this.#rows(this.#space);
    return new Set(rows.flatMap(({ file }) => objectsOf(file)).map(nameOfObject));
  }

  async put(channel: DocumentId, file: AttachedFile, place: number): Promise<void> {
    const row: DraftFile = { file, place };
    await this.#kv.write([stores.draftFiles], "relaxed", async (tx) => {
      tx.put(stores.draftFiles, [this.#space, channel, nameOfObject(file.object)], row);
    });
  }

  async drop(channel: DocumentId, files: readonly AttachedFile[]): Promise<void> {
    await this.#kv.write([stores.draftFiles], "relaxed", async (tx) => {
      for (const { object } of files) {
        tx.delete(stores.draftFiles, [this.#space, channel, nameOfObject(object)]);
      }
    });
  }

  async #rows(...prefix: [...string[], string]): Promise<readonly DraftFile[]> {
    const rows = await this.#kv.read([stores.draftFiles], (tx) =>
      tx.range(stores.draftFiles, beginningWith(...prefix)),
    );
    return rows.map(({ value }) => value as DraftFile).sort((a, b) => a.place - b.place);
  }
}
