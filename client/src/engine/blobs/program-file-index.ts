/**
 * Keeps a space's program files in memory, so that finding one does not read them all. It follows
 * applied entries, and reads the database again after any other change.
 */
import { dominates } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { storedOperations } from "../core/applied-entries.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { fileOperations, filesDocument } from "./file-operations.ts";
import { ProgramFileTable } from "./program-files.ts";

declare module "../core/space-core.ts" {
  interface SpaceCore {
    /** Created by the first `indexedFiles`. */
    programFileIndex?: ProgramFileIndex;
  }
}

/** Includes every entry that `core.vector` covers. */
export async function indexedFiles(core: SpaceCore): Promise<ProgramFileTable> {
  // The caller may have heard of an entry just before the index, which would then read everything.
  await Promise.resolve();
  return (core.programFileIndex ??= new ProgramFileIndex(core)).read();
}

class ProgramFileIndex {
  readonly #core: SpaceCore;
  readonly #document: DocumentId;
  #table: Promise<ProgramFileTable> | undefined;
  /** The entries that `#table` includes. */
  #vector = new Map<ReplicaId, number>();

  constructor(core: SpaceCore) {
    this.#core = core;
    this.#document = filesDocument(core);
    const discard = (document: DocumentId = this.#document): void => {
      if (document === this.#document) this.#table = undefined;
    };
    core.onApplied.on((entries) => this.#add(entries));
    core.onAnew.on(() => discard());
    core.onMissed.on(() => discard());
    core.onFilled.on(discard);
    core.onErased.on(({ document }) => discard(document));
  }

  read(): Promise<ProgramFileTable> {
    const vector = this.#core.vector.get();
    if (this.#table !== undefined && dominates(this.#vector, vector)) return this.#table;
    this.#vector = new Map(vector);
    return this.#set(fileOperations(this.#core).then((all) => new ProgramFileTable().add(all)));
  }

  #add(entries: readonly ReadyEntry[]): void {
    if (this.#table === undefined) return;
    for (const { replica, seq } of entries) this.#vector.set(replica, seq);
    const added = entries.filter(({ document }) => document === this.#document);
    if (added.length > 0)
      void this.#set(this.#table.then((table) => table.add(added.flatMap(storedOperations))));
  }

  #set(table: Promise<ProgramFileTable>): Promise<ProgramFileTable> {
    // The caller of `read` gets the error, and the next one tries again.
    table.catch(() => (this.#table = undefined));
    return (this.#table = table);
  }
}
