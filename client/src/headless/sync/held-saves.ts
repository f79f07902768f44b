/**
 * Holds saves back until the device has the others' edits. A save that went into its note first
 * could no longer be merged as text, and the file keeps it meanwhile.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { when } from "../../sdk/lifetime.ts";
import type { Context } from "./context.ts";
import type { NoteRecord } from "./records.ts";

export class HeldSaves {
  readonly #context: Context;
  readonly #notes = new Set<DocumentId>();
  /** The notes that were held when the batch began. They are not reported again. */
  #reported: ReadonlySet<DocumentId> = new Set();
  #catchingUp: Promise<unknown> | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  get notes(): ReadonlySet<DocumentId> {
    return this.#notes;
  }

  /** Call it before these notes' files are read. */
  startBatch(notes: readonly DocumentId[]): void {
    this.#reported = new Set(notes.filter((id) => this.#notes.delete(id)));
    this.#catchingUp = undefined;
  }

  /** Whether the note's save has to wait for a connection. Otherwise the device catches up first. */
  async holds({ id, path }: NoteRecord): Promise<boolean> {
    const { space, isDryRun, patienceMs, onChange } = this.#context;
    const { catchUp, mayWrite } = space.core;
    if (isDryRun || !mayWrite) return false;
    if ([...catchUp.sessions()].some(({ isFollowing }) => isFollowing)) {
      // A device whose own entries are refused never gets in sync, so the wait may end without it.
      this.#catchingUp ??= Promise.allSettled([
        when(catchUp.isInSync, Boolean, AbortSignal.timeout(patienceMs)),
      ]);
      await this.#catchingUp;
      return false;
    }
    this.#notes.add(id);
    if (!this.#reported.has(id)) onChange("wait for a connection to merge", path);
    return true;
  }
}
