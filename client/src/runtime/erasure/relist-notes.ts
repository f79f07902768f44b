/**
 * Returns notes to the trash if they were already removed from the catalog (the space's list of
 * notes) when a demotion or revocation voided their deletion. Completing the deletion instead would
 * let a former owner have any note erased.
 */
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { readCatalog } from "../catalog/catalog-engine.ts";
import { readStoredCatalog } from "./stored-catalog.ts";

export async function relistNotes(core: SpaceCore, catalog: SpaceCatalog): Promise<void> {
  const { refused, byNote } = core.rules.deletions;
  const unlisted = refused
    .get()
    .flatMap(({ notes }) => notes)
    .filter((note) => !byNote.get().has(note) && catalog.tree.get().get(note) === undefined);
  if (unlisted.length === 0) return;
  const { channels } = await readStoredCatalog(core);
  const { catalog: stored } = await readCatalog(core);
  const notes = stored.lastStatesOf(new Set(unlisted.filter((note) => !channels.has(note))));
  stored.close();
  const ids = new Set(notes.map(({ id }) => id));
  for (const { id, trashed, parent } of notes)
    await catalog.relistNote(id, trashed || parent === undefined || !ids.has(parent));
}
