/**
 * Answers, in every tab, which notes an owner has deleted permanently. A deletion is a series of
 * log operations: request, then cancel or confirm, then erase.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { keyOfId, type OpId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { Manifest } from "@skein/shared/device/snapshot/manifest.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import {
  deletionsByNote,
  type DeletionStep,
  type NoteDeletion,
} from "@skein/shared/catalog/note-deletion.ts";
import type { NoteMove } from "@skein/shared/catalog/note-move.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** What restoring a note needs from the leader tab. */
interface RestoringLeader {
  request(request: RelayRequest): Promise<Answer>;
  /** Applies the logs again, from the start or from a suitable snapshot. False if it cannot yet. */
  reapply(isSuitable?: (manifest: Manifest) => boolean): Promise<boolean>;
  republish(): Promise<void>;
}

export class NoteDeletions {
  /** The operation in effect for each note. */
  readonly byNote: Observable<ReadonlyMap<DocumentId, NoteDeletion>>;
  /** Notes and comment channels to erase, each with the operations that say so. */
  readonly erased: Observable<ReadonlyMap<DocumentId, readonly OpId[]>>;
  /** Confirmations and erasures whose authors were not owners. */
  readonly refused = new Cell<readonly NoteDeletion[]>([]);
  /** The leader tab's deletion tasks that have work left. */
  readonly unfinished = new Set<object>();
  readonly restorations: Observable<readonly NoteDeletion[]>;
  /** The last step of each move of a note out of this space. */
  readonly moves = new Cell<readonly (NoteMove & Stamp)[]>([]);
  /** The moves whose original is to be erased, and is not deleted yet. */
  readonly originalsToErase: Observable<readonly (NoteMove & Stamp)[]>;
  /** The number of deletions of programs' documents. */
  readonly documentCount = new Cell(0);
  /** Set while this tab leads. */
  leader: RestoringLeader | undefined;
  readonly #valid = new Cell<readonly NoteDeletion[]>([]);
  readonly #core: SpaceCore;

  constructor(core: SpaceCore) {
    this.#core = core;
    this.byNote = derived([this.#valid], deletionsByNote);
    this.originalsToErase = derived([this.moves, this.byNote], (moves, byNote) =>
      moves.filter(({ step, original }) => step === "erase" && !byNote.has(original)),
    );
    this.restorations = derived([this.#valid], (all) =>
      all.filter(({ step }) => step === "restore"),
    );
    this.erased = derived([this.#valid], (all) => {
      const erased = new Map<DocumentId, OpId[]>();
      for (const { id, notes } of all.filter(({ step }) => step === "erase")) {
        for (const document of notes.flatMap((note) => [note, commentsOn(core.device.suite, note)]))
          getOrInsert(erased, document, () => []).push(id);
      }
      for (const builtIn of Object.values<DocumentId>({ ...core.documents }))
        if (builtIn !== core.documents.firstCatalog) erased.delete(builtIn);
      return erased;
    });
  }

  get mayDelete(): boolean {
    const { membership, me, mayWrite, hasLeft, record } = this.#core;
    const isOwner = membership.get().members.get(me)?.role === "owner";
    return mayWrite && !hasLeft && isOwner && record.get().kind !== "personal";
  }

  /** The `restore` steps that this device has not carried out yet. */
  get newRestorations(): NoteDeletion[] {
    const { restorations: done = [] } = this.#core.record.get();
    return this.restorations.get().filter(({ id }) => !done.includes(keyOfId(id)));
  }

  notesAt(...steps: readonly DeletionStep[]): DocumentId[] {
    return [...this.byNote.get()].flatMap(([note, { step }]) =>
      steps.includes(step) ? [note] : [],
    );
  }

  setMoves(moves: readonly (NoteMove & Stamp)[]): void {
    if (!sameValue(moves, this.moves.get())) this.moves.set(moves);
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
