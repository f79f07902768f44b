/** Reads a document's new updates from a device's database in the lab (the sync simulator). */
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { DocumentPorts } from "./lab-document.ts";

export class Tail {
  readonly #ports: DocumentPorts;
  readonly #models: ReadModels;
  readonly #document: DocumentId;
  #upTo = 0;

  constructor(ports: DocumentPorts, document: DocumentId) {
    this.#ports = ports;
    this.#models = new ReadModels(ports.kv);
    this.#document = document;
  }

  /** The updates since the last call. Undefined if all entries were reapplied: call `all`. */
  async news(): Promise<readonly TailUpdate[] | undefined> {
    const { tag } = this.#ports.space;
    const after = await this.#models.documents.updatesAfter(tag, this.#document, this.#upTo);
    if (after === undefined) return undefined;
    this.#upTo = after.upTo;
    return after.updates;
  }

  /** All updates from the beginning. The lab makes no snapshots. */
  async all(): Promise<readonly TailUpdate[]> {
    const { updates, upTo } = await this.#models.documents.document(
      this.#ports.space.tag,
      this.#document,
    );
    this.#upTo = upTo;
    return updates;
  }
}
