/** Finds the logs that wrote each note's title, icon and tags, without loading Automerge. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { noteOfTexts } from "@skein/shared/catalog/item-fields.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface LastEdit {
  readonly seq: number;
  /** By the author's clock. */
  readonly atMs: number;
}

export class LabelEdits {
  readonly #core: Pick<SpaceCore, "device" | "tag" | "documents">;
  readonly #byNote = new Map<DocumentId, Map<ReplicaId, LastEdit>>();
  #readTo = 0;

  constructor(core: Pick<SpaceCore, "device" | "tag" | "documents">) {
    this.#core = core;
  }

  /** Each log's last such edit of each note. It reads only what was stored since the last call. */
  async read(): Promise<ReadonlyMap<DocumentId, ReadonlyMap<ReplicaId, LastEdit>>> {
    const { device, tag, documents } = this.#core;
    const { updates, upTo } =
      (await device.models.updatesAfter(tag, documents.catalogFields, this.#readTo)) ??
      (await device.models.document(tag, documents.catalogFields));
    this.#readTo = upTo;
    for (const update of updates) {
      const note = noteOfTexts(update);
      const { id, timeMs, appliedAtMs } = update;
      const edit = { seq: id.seq, atMs: timeMs ?? appliedAtMs };
      if (note !== undefined)
        getOrInsert(this.#byNote, note, () => new Map()).set(id.replica, edit);
    }
    return this.#byNote;
  }
}
