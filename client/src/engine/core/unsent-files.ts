/** Tracks which files of a space this device has yet to upload. */
import { outgoingFiles } from "@skein/shared/device/outgoing-files.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";

export class UnsentFiles {
  readonly #core: SpaceCore;
  /** Counts upload events, so that a database read that overlaps one is repeated. */
  #eventCount = 0;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /** Reloads `outgoing`, since an uploading tab may die before it announces that it is done. */
  async readOutgoing(): Promise<void> {
    let countBefore: number;
    let outgoing: readonly BlobId[];
    do {
      countBefore = this.#eventCount;
      outgoing = await outgoingFiles(this.#core.device.kv, this.#core.tag);
    } while (countBefore !== this.#eventCount);
    this.#core.outgoing.set(new Set(outgoing));
  }

  filesGoOut(files: readonly BlobId[]): void {
    this.#eventCount++;
    this.#core.outgoing.set(new Set([...this.#core.outgoing.get(), ...files]));
  }

  fileMoved(file: BlobId, way: "in" | "out"): void {
    if (way === "in") return this.#core.onFile.emit(file);
    this.#eventCount++;
    const outgoing = new Set(this.#core.outgoing.get());
    if (outgoing.delete(file)) this.#core.outgoing.set(outgoing);
  }
}
