/**
 * An owner's answer when a member who moved a note asks for its original to be erased. An editor
 * must not destroy what others wrote, so such an original stays in the trash for an owner to delete.
 */
import { encodeNoteMove, type NoteMove } from "@skein/shared/catalog/note-move.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { lastComments, lastEdits } from "./note-writers.ts";

export const appendMove = (core: SpaceCore, move: NoteMove): Promise<void> =>
  core.rules.append(() => [encodeNoteMove(move)]);

/** Resolves with the originals to delete. Withdraws the requests of those that were restored. */
export async function confirmMoves(core: SpaceCore, catalog: SpaceCatalog): Promise<DocumentId[]> {
  const due = new Set<DocumentId>();
  const requests = core.rules.deletions.originalsToErase.get();
  // A request follows the entry that trashed its note.
  if (requests.length > 0) await catalog.untilCurrent();
  for (const move of requests) {
    const tree = catalog.tree.get();
    if (tree.get(move.original)?.kind !== "page") continue;
    if (!tree.is("trashed", move.original)) await appendMove(core, { ...move, step: "withdraw" });
    else if (await mayErase(core, catalog, move)) due.add(move.original);
  }
  return [...due];
}

async function mayErase(
  core: SpaceCore,
  catalog: SpaceCatalog,
  { id, original }: NoteMove & Stamp,
): Promise<boolean> {
  const mover = core.memberOf(id.replica);
  if (mover === undefined) return false;
  const member = core.membership.get().members.get(mover);
  if (member?.role === "owner" && !member.hasLeft) return true;
  const named = await core.device.models.operations(core.tag, original);
  const logs = [
    ...(await lastEdits(core, original)).keys(),
    ...(await lastComments(core, original)).keys(),
    ...named.map((operation) => operation.id.replica),
  ];
  const isOwn = catalog.tree.get().get(original)?.createdBy === mover;
  return isOwn && logs.length > 0 && logs.every((log) => core.memberOf(log) === mover);
}
