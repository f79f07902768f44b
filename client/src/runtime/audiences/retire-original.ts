/**
 * The mover's work on a note's original while it is in the trash. If the move narrowed the note's
 * audience, or the moved note has been deleted, it asks the owners to erase the original.
 */
import type { NoteMove } from "@skein/shared/catalog/note-move.ts";
import { dominates } from "@skein/shared/clock/version-vector.ts";
import { appendMove } from "../erasure/confirm-moves.ts";
import { lastComments } from "../erasure/note-writers.ts";
import { copyHistoryFiles } from "./copy-history.ts";
import { forwardLateEdits } from "./late-edits.ts";
import { copyPast, hasLateEdits } from "./move-note.ts";
import { editsOf, type NoteRef, siblingsOf } from "./note-ref.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { type MoveRecord, recordMove } from "./records.ts";
import { isDeletedForGood, narrows, successorsOf } from "./successors.ts";
import { hasSentAll } from "./copy-job.ts";
import { withheldFrom, withholdsAny } from "./withheld-columns.ts";

/** Resolves with the space whose changes have to be sent first, if any. */
export async function retireOriginal(
  held: OpenSpaces,
  from: NoteRef,
  space: Space,
  record: MoveRecord,
): Promise<Space | undefined> {
  const { core, catalog } = from.space;
  // `record.copied` includes the entry that trashed the original.
  if (!core.mayWrite || !dominates(core.vector.get(), record.copied)) return undefined;
  const known = core.rules.deletions.moves
    .get()
    .find(({ original, copy }) => original === from.note && copy === record.note);
  await catalog.catchUp();
  // The original was erased meanwhile. It is out of the trash, but not restored.
  if (catalog.tree.get().get(from.note) === undefined) return undefined;
  // An original that was restored from the trash is an independent note from now on.
  if (!catalog.tree.get().is("trashed", from.note) || known?.step === "withdraw") {
    if (known && known.step !== "withdraw") await appendMove(core, { ...known, step: "withdraw" });
    if (record.copied.size > 0 && space.core.mayWrite)
      await recordMove(space.core, { ...record, copied: new Map() });
    return undefined;
  }
  if (record.copied.size > 0) await forwardLateEdits(held, from, space, record);
  const to = { space, note: record.note };
  const isNarrowing = narrows(from.space, space);
  const wasRestored = known === undefined && space.within !== undefined && record.copied.size === 0;
  if (wasRestored || known?.step === "erase") return undefined;
  const isDeleted = await isDeletedForGood(held, to);
  if (!isDeleted && !(isNarrowing && space.core.mayWrite)) return undefined;

  const [edits, comments] = [await editsOf(from), await lastComments(core, from.note)];
  const isEdited = await hasLateEdits(from, record.note);
  if (isEdited === undefined) return undefined;
  const last = isDeleted ? undefined : await lastCopy(held, to);
  if (last !== undefined) {
    await copyPast(held, from, last);
    await copyHistoryFiles(from, last);
  }
  // Releases up to 0.5.0 copied no history or comments when they moved a note.
  else if (!isDeleted && known === undefined) return undefined;
  const unsent =
    [space, last?.space ?? space].find((each) => !hasSentAll(each)) ??
    (await unsentRemovedValues(held, from));
  if (unsent !== undefined) return unsent;
  const move: NoteMove = {
    step: "erase",
    original: from.note,
    copy: record.note,
    edits: isEdited ? (known?.edits ?? record.copied) : edits,
    comments: last === undefined ? (known?.comments ?? comments) : comments,
  };
  await appendMove(core, move);
  return undefined;
}

/** The private notes, if they may hold the only other copy of the original's removed values. */
async function unsentRemovedValues(held: OpenSpaces, from: NoteRef): Promise<Space | undefined> {
  const unsent = siblingsOf(held, from.space).find(
    (each) => kindOf(each.core) === "private notes" && each.core.mayWrite && !hasSentAll(each),
  );
  return unsent && withholdsAny(await withheldFrom(from)) ? unsent : undefined;
}

/** The note, or the one that it has moved on to, if this device can add to it. */
async function lastCopy(held: OpenSpaces, first: NoteRef): Promise<NoteRef | undefined> {
  const visited = new Set([first.note]);
  for (let ref = first; ;) {
    const { space, note } = ref;
    await space.catalog.catchUp();
    const tree = space.catalog.tree.get();
    const isListed = tree.get(note) !== undefined;
    const onward = isListed && !tree.is("trashed", note) ? [] : await successorsOf(held, ref);
    const next = onward.find((each) => narrows(space, each.space) && !visited.has(each.note));
    if (next === undefined) return isListed && space.core.mayWrite ? ref : undefined;
    visited.add(next.note);
    ref = next;
  }
}
