/** The permanent deletion of a space's notes in this tab. Its steps are loaded on first use. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { Publishing } from "../notes/api.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { runDeletionTask } from "./deletion-task.ts";
import { retireFirstCatalog } from "./first-catalog.ts";

const steps = () => import("./owner-steps.ts");

export class SpaceDeletion {
  readonly isAllowed: Observable<boolean>;
  /** Notes in the trash that were moved to fewer readers, and wait for an owner to delete them. */
  readonly awaitingOwner: Observable<readonly DocumentId[]>;
  /**
   * Permanently deletes notes and folders, with everything in them. They are hidden when this
   * resolves, and erased once an owner's device is in sync, unless restored by then. Rejects unless
   * all are in the trash and `isAllowed`. With `recursive: false`, contents that are not listed move
   * to the top level instead.
   */
  readonly request: (
    notes: readonly DocumentId[],
    options?: { readonly recursive?: boolean },
  ) => Promise<void>;
  readonly #start: () => (() => void)[];
  #stops: (() => void)[] = [];

  constructor(
    core: SpaceCore,
    catalog: SpaceCatalog,
    publishing: Publishing,
    openNotes: OpenNotes,
  ) {
    this.isAllowed = derived([core.membership, core.record], () => core.rules.deletions.mayDelete);
    this.request = async (notes, options) =>
      (await steps()).requestDeletion(core, catalog, notes, options);
    // Counts the notes that are missing from the catalog although a demotion voided their deletion.
    // The removal can arrive after the voided step.
    const unlisted = derived(
      [core.rules.deletions.refused, catalog.changed],
      (steps) =>
        steps.flatMap(({ notes }) => notes).filter((note) => !catalog.tree.get().get(note)).length,
    );
    const { originalsToErase, byNote, refused } = core.rules.deletions;
    this.awaitingOwner = derived(
      [originalsToErase, catalog.changed],
      (moves) =>
        moves.map(({ original }) => original).filter((id) => catalog.tree.get().is("trashed", id)),
      sameValue,
    );
    this.#start = () => [
      retireFirstCatalog(core),
      runDeletionTask(
        core,
        "deleting notes",
        async () => (await steps()).completeDeletions(core, catalog, publishing),
        // Only the relay counts: a peer may have missed the same restore as this device.
        {
          isInSync: core.catchUp.isInSyncWithRelay,
          isDue: () => byNote.get().size + refused.get().length + originalsToErase.get().length > 0,
          triggers: [unlisted, originalsToErase, this.awaitingOwner],
        },
      ),
      runDeletionTask(
        core,
        "repairing late erasures",
        async () =>
          (await import("./late-erasures.ts")).repairLateErasures({ core, catalog, openNotes }),
        {
          isInSync: core.catchUp.isInSyncWithRelay,
          isDue: () =>
            core.rules.deletions.newRestorations.length > 0 ||
            (core.rules.deletions.mayDelete && core.membership.get().reach.size > 0),
          // The record changes when the relay accepts new keys. Until then more can be erased.
          triggers: [core.record, core.rules.deletions.restorations],
        },
      ),
    ];
  }

  lead(leads: boolean): void {
    for (const stop of this.#stops) stop();
    this.#stops = leads ? this.#start() : [];
  }

  close(): void {
    this.lead(false);
  }
}
