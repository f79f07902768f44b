/** The permanent deletion of a space's notes in this tab. Its steps are loaded on first use. */
import { derived, type Observable } from "../../platform/observable.ts";
import type { Publishing } from "../api/notes.ts";
import type { Space } from "../api/space.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { outdatedDevices } from "../core/features.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { runDeletionTask } from "./deletion-task.ts";

const steps = () => import("./owner-steps.ts");

export class SpaceDeletion {
  readonly isAllowed: Observable<boolean>;
  readonly isDelayed: Observable<boolean>;
  readonly request: Space["deleteNotes"];
  readonly #start: () => () => void;
  #stop: (() => void) | undefined;

  constructor(core: SpaceCore, catalog: SpaceCatalog, publishing: Publishing) {
    this.isAllowed = derived([core.membership, core.record], () => core.rules.deletions.mayDelete);
    this.isDelayed = derived(
      [core.membership, core.registersVersion],
      () => outdatedDevices(core, "note-deletion").length > 0,
    );
    this.request = async (notes, options) =>
      (await steps()).requestDeletion(core, catalog, notes, options);
    // Counts the notes that are missing from the catalog although a demotion voided their deletion.
    // The removal can arrive after the voided step.
    const unlisted = derived(
      [core.rules.deletions.refused, catalog.changed],
      (refused) =>
        refused.flatMap(({ notes }) => notes).filter((note) => !catalog.tree.get().get(note))
          .length,
    );
    this.#start = () =>
      runDeletionTask(
        core,
        "deleting notes",
        async () => (await steps()).completeDeletions(core, catalog, publishing),
        // Only the relay counts: a peer may have missed the same restore as this device.
        { isInSync: core.catchUp.isInSyncWithRelay, triggers: [unlisted] },
      );
  }

  lead(leads: boolean): void {
    this.#stop?.();
    this.#stop = leads ? this.#start() : undefined;
  }

  close(): void {
    this.lead(false);
  }
}
