/**
 * Answers, in every tab, which notes an owner has deleted permanently. A deletion is a series of
 * log operations: request, then cancel or confirm, then erase.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { OpId, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import {
  deletionsByNote,
  type DeletionStep,
  type NoteDeletion,
} from "@skein/shared/catalog/note-deletion.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { EngineCore } from "../core/engine-core.ts";

export class NoteDeletions {
  /** The operation in effect for each note. */
  readonly byNote: Observable<ReadonlyMap<DocumentId, NoteDeletion>>;
  /** Notes and comment channels to erase, each with the operations that say so. */
  readonly erased: Observable<ReadonlyMap<DocumentId, readonly OpId[]>>;
  /** Confirmations and erasures whose authors were not owners. */
  readonly refused = new Cell<readonly NoteDeletion[]>([]);
  /** The leader tab's deletion tasks that have work left. */
  readonly unfinished = new Set<object>();
  readonly #valid = new Cell<readonly NoteDeletion[]>([]);
  readonly #core: EngineCore;

  constructor(core: EngineCore) {
    this.#core = core;
    this.byNote = derived([this.#valid], deletionsByNote);
    this.erased = derived([this.#valid], (all) => {
      const erased = new Map<DocumentId, OpId[]>();
      for (const { id, notes } of all.filter(({ step }) => step === "erase")) {
        for (const document of notes.flatMap((note) => [note, commentsOn(core.device.suite, note)]))
          getOrInsert(erased, document, () => []).push(id);
      }
      for (const builtIn of Object.values<DocumentId>({ ...core.documents }))
        erased.delete(builtIn);
      return erased;
    });
  }

  get mayDelete(): boolean {
    const { membership, me, mayWrite, hasLeft, record } = this.#core;
    const isOwner = membership.get().members.get(me)?.role === "owner";
    return mayWrite && !hasLeft && isOwner && record.get().kind !== "personal";
  }

  notesAt(...steps: readonly DeletionStep[]): DocumentId[] {
    return [...this.byNote.get()].flatMap(([note, { step }]) =>
      steps.includes(step) ? [note] : [],
    );
  }

  evaluate(all: readonly NoteDeletion[], isByOwner: (operation: Stamp) => boolean): void {
    const valid = all.filter(isByOwner);
    const refused = all.filter(
      (each) => ["confirm", "erase"].includes(each.step) && !isByOwner(each),
    );
    if (!sameValue(valid, this.#valid.get())) this.#valid.set(valid);
    if (!sameValue(refused, this.refused.get())) this.refused.set(refused);
  }
}
