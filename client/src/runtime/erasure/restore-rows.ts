/** Restores a moved list's original with its rows, which the move has trashed one by one. */
import { noteMovesIn } from "@skein/shared/catalog/note-move.ts";
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { appendMove } from "./confirm-moves.ts";

export async function restoreWithRows({ core, catalog }: Space, list: DocumentId): Promise<void> {
  await core.ready;
  const settings = await core.device.models.operations(core.tag, core.documents.settings);
  const active = noteMovesIn(settings).filter(({ step }) => step !== "withdraw");
  const copies = new Set(active.map(({ copy }) => copy));
  const movedAt = new Map<DocumentId, Stamp>(
    settings
      .flatMap((setting) => noteMovesIn([setting]))
      .filter(({ step, copy }) => step === "move" && copies.has(copy))
      .toSorted(compareStamps)
      .map((move) => [move.original, move]),
  );
  // A row that moved before its list went elsewhere, on its own.
  const movedWithList = (row: DocumentId): boolean => {
    const [first, own] = [movedAt.get(list), movedAt.get(row)];
    return first !== undefined && own !== undefined && compareStamps(first, own) < 0;
  };
  const tree = catalog.tree.get();
  // Parents come first, or their rows would leave them.
  const restored = [list];
  for (const parent of restored) {
    for (const { id, trashed } of tree.childrenOf(parent))
      if (!trashed || movedWithList(id)) restored.push(id);
  }
  const flagged = restored.filter((note) => note === list || tree.get(note)?.trashed);
  await Promise.all(flagged.map((note) => catalog.trashNote(note, false)));
  // Otherwise restoring it again would bring back the rows that have been removed since.
  for (const move of active.filter(({ original }) => original === list))
    await appendMove(core, { ...move, step: "withdraw" });
}
