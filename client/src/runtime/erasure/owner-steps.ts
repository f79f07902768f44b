/**
 * Writes an owner's steps of permanently deleting notes to the space's settings: request, then
 * cancel (if the note was restored meanwhile) or confirm, then erase.
 */
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { encodeDeletedEdits } from "@skein/shared/catalog/deleted-edits.ts";
import { type DeletionStep, encodeNoteDeletion } from "@skein/shared/catalog/note-deletion.ts";
import { roomServer } from "../../transport/address.ts";
import { readCatalog } from "../catalog/catalog-engine.ts";
import type { Publishing } from "../notes/api.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { confirmMoves } from "./confirm-moves.ts";
import { writersPositions } from "./note-writers.ts";
import { relistNotes } from "./relist-notes.ts";
import { filesOf, keepSharedFiles } from "./shared-files.ts";
import { readStoredCatalog } from "./stored-catalog.ts";

const appliedMsMax = 10_000;

export async function appendStep(
  core: SpaceCore,
  step: DeletionStep,
  notes: readonly DocumentId[],
): Promise<void> {
  if (notes.length === 0) return;
  const after = core.membership.get().spokenAt;
  for (const operation of encodeNoteDeletion(step, notes))
    await core.append(core.documents.settings, () => [operation], { after });
  await core.untilApplied(core.head.get(), appliedMsMax);
  await core.rules.readSettings();
}

/** Records first what the notes contain, so that the authors of later edits can keep those. */
async function appendRequest(core: SpaceCore, notes: readonly DocumentId[]): Promise<void> {
  if (notes.length === 0) return;
  for (const operation of encodeDeletedEdits({ notes, seen: await writersPositions(core, notes) }))
    await core.append(core.documents.settings, () => [operation]);
  await appendStep(core, "request", notes);
}

export async function requestDeletion(
  core: SpaceCore,
  catalog: SpaceCatalog,
  roots: readonly DocumentId[],
  { recursive = true } = {},
): Promise<void> {
  await core.ready;
  if (!core.rules.deletions.mayDelete)
    // Untranslated: an error for programs.
    throw new Error("Only an owner can delete notes permanently.");
  await catalog.untilCurrent();
  const tree = catalog.tree.get();
  const notes = new Set(roots.filter((note) => !catalog.deleted.get().has(note)));
  for (const note of notes) {
    if (!tree.is("trashed", note))
      // Untranslated: an error for programs.
      throw new RangeError("Only notes in the trash can be deleted permanently.");
    if (recursive) for (const { id } of tree.childrenOf(note)) notes.add(id);
  }
  // Deepest first. If this takes several entries, a note whose folder was deleted first would no
  // longer be in the trash.
  await appendRequest(
    core,
    [...notes].sort((a, b) => tree.depthOf(b) - tree.depthOf(a)),
  );
}

/**
 * Takes the next steps of pending deletions. Any owner's device may do this. Resolves with false if
 * some have to wait.
 */
export async function completeDeletions(
  core: SpaceCore,
  catalog: SpaceCatalog,
  publishing: Publishing,
): Promise<boolean> {
  const { deletions } = core.rules;
  if (!deletions.mayDelete) return true;
  await appendRequest(core, await confirmMoves(core, catalog));
  const requested = deletions.notesAt("request");
  await catalog.untilCurrent();
  if (requested.length > 0) {
    // The relay must have the request, so that every earlier restore there has arrived.
    if (!core.catchUp.equalsRelayNow) return false;
    const { tree, channels } = await readStoredCatalog(core);
    const isDue = (note: DocumentId): boolean =>
      !channels.has(note) && (tree.get(note) === undefined || tree.is("trashed", note));
    await catalog.removeNotes(
      requested.filter((note) => channels.has(note) && tree.is("trashed", note)),
    );
    await appendStep(
      core,
      "cancel",
      requested.filter((note) => !isDue(note)),
    );
    await appendStep(core, "confirm", requested.filter(isDue));
    // These steps start another run once they are sent.
    return false;
  }
  const confirmed = deletions.notesAt("confirm", "erase");
  await catalog.removeNotes(confirmed);
  const due = deletions.notesAt("confirm");
  await keepSharedFiles(core, await filesOf(core, due));
  await appendStep(core, "erase", due);
  await relistNotes(core, catalog);
  return (
    (await emptyRooms(core, publishing, confirmed)) && deletions.notesAt("confirm").length === 0
  );
}

/** Empties every public Yjs room on the relay in which the notes were ever published. */
async function emptyRooms(
  core: SpaceCore,
  publishing: Publishing,
  notes: readonly DocumentId[],
): Promise<boolean> {
  const { kv, relay } = core.device;
  const key = [core.tag, "emptied rooms"];
  const row = await kv.read([stores.expiries], (tx) => tx.get(stores.expiries, key));
  const done = new Set(row as readonly DocumentId[] | undefined);
  const due = new Set(notes.filter((note) => !done.has(note)));
  if (due.size === 0) return true;
  const { catalog } = await readCatalog(core);
  const rooms = catalog.roomsOf(due);
  catalog.close();
  const failed = new Set<DocumentId>();
  for (const { note, room, token } of rooms) {
    if (!(await publishing.empty({ server: roomServer(relay), room, token }))) failed.add(note);
  }
  await kv.write([stores.expiries], "relaxed", async (tx) =>
    tx.put(
      stores.expiries,
      key,
      notes.filter((note) => !failed.has(note)),
    ),
  );
  return failed.size === 0;
}
