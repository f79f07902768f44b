/**
 * Files that are embedded in notes. The text refers to a file only by the hash of its chunks, so no
 * copy of the text, even a published one, can decrypt it. The key is in the log, in an operation
 * `0x38` on the note. That operation also tells every device to renew the file's lease
 * (leader-files.ts).
 */
import { type AttachedFile, encodeFile, objectsOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { filesAfter, filesBefore } from "@skein/shared/read-models/file-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { NoteFiles as NoteFilesApi } from "./api.ts";

const scanBatchSize = 256;

export class NoteFiles implements NoteFilesApi {
  readonly #core: SpaceCore;
  readonly #note: DocumentId;
  readonly #known = new Map<string, AttachedFile>();

  constructor(core: SpaceCore, note: DocumentId) {
    this.#core = core;
    this.#note = note;
  }

  /** @param shares whether the entries may share a commit with others. */
  async attach(files: readonly AttachedFile[], shares = false): Promise<void> {
    // `back` points before the entry's first operation, which means that the file belongs to no
    // message.
    const operations = files.map((file) => encodeFile({ ...file, back: 1, standsIn: false }));
    // Each has an entry of its own, so that it can be erased alone.
    await Promise.all(
      operations.map((operation) => this.#core.append(this.#note, () => [operation], { shares })),
    );
    this.#learn(files);
  }

  async find(name: string): Promise<AttachedFile | undefined> {
    const { device, tag } = this.#core;
    if (this.#known.has(name)) return this.#known.get(name);
    const own = await device.kv.read([stores.files], (tx) =>
      filesBefore(tx, tag, this.#note, undefined, Number.MAX_SAFE_INTEGER),
    );
    this.#learn(own.map(({ file }) => file));
    let after: Parameters<typeof filesAfter>[2];
    while (!this.#known.has(name)) {
      const from = after;
      const others = await device.kv.read([stores.files], (tx) =>
        filesAfter(tx, tag, from, scanBatchSize),
      );
      const last = others.at(-1);
      if (last === undefined) return undefined;
      this.#learn(
        others.map(({ file }) => file).filter((file) => nameOfObject(file.object) === name),
      );
      after = [last.channel, orderKey(last)];
    }
    return this.#known.get(name);
  }

  /** Whether this device has yet to upload the file, or a preview of it that was looked up. */
  isOutgoing(name: string): boolean {
    const file = this.#known.get(name);
    const names = file ? objectsOf(file).map(nameOfObject) : [name as BlobId];
    return names.some((each) => this.#core.outgoing.get().has(each));
  }

  #learn(files: readonly AttachedFile[]): void {
    for (const { name, object, preview } of files) {
      this.#known.set(nameOfObject(object), { name, object, preview });
    }
  }
}
