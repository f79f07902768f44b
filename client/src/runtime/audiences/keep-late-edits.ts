/**
 * Saves the edits and comments that the original of a moved note received too late, just before
 * this device erases it. They become a private note of their author, which the moved note offers
 * to merge. The mover's device saves the late edits that it has, in case their author's is lost.
 */
import { deletedEditsIn } from "@skein/shared/catalog/deleted-edits.ts";
import type { NoteMove } from "@skein/shared/catalog/note-move.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import { bytesOfId, type DocumentId, type SpaceTag } from "@skein/shared/id/id.ts";
import { formatNames } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import { movedHeader } from "../../model/chat/imported.ts";
import { isSame } from "../../model/content/content.ts";
import { recordLostWrite } from "../../engine/core/interrupted-write.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { lastComments } from "../erasure/note-writers.ts";
import { copyComments } from "./copy-comments.ts";
import { copyFiles } from "./copy-files.ts";
import { keepLateRows } from "./keep-late-rows.ts";
import { keepOwnWriting } from "./keep-own-writing.ts";
import { newLateEditsNote } from "./late-edits-note.ts";
import { lastLabels, lateTitle, lateVersions } from "./late-versions.ts";
import { storedLabels, storeLateLabels } from "./move-note.ts";
import { copyOrigin, withNote } from "./note-pair.ts";
import { type NoteRef, parentOf } from "./note-ref.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { recordLateEdits } from "./records.ts";
import { isDeletedForGood } from "./successors.ts";
import { rememberWithheld, withheldFrom } from "./withheld-columns.ts";

/** Of a note that was deleted for good, only this device's own late writing is saved. */
export async function keepLateEdits(
  held: OpenSpaces,
  tag: SpaceTag,
  notes: readonly DocumentId[],
): Promise<void> {
  await held.whole;
  const space = held.space(tag);
  // Untranslated: an error for programs.
  if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
  const { device, documents, rules } = space.core;
  // A host's edits of the copy came from the note.
  if (kindOf(space.core) === "guest copy") return;
  const deleted = deletedEditsIn(await device.models.operations(tag, documents.settings));
  const titles: string[] = [];
  for (const note of notes) {
    const [from, seen] = [{ space, note }, deleted.get(note)];
    const moves = rules.deletions.moves
      .get()
      .filter(({ step, original }) => step !== "withdraw" && original === note);
    for (const { copy } of moves) titles.push(...(await keepLateRows(held, from, copy)));
    if (moves.length > 0 && !(await isDeletedForGood(held, from)))
      for (const move of moves) titles.push(...(await keep(held, from, move)));
    else if (seen !== undefined) await keepOwnWriting(held, from, seen);
  }
  if (titles.length === 0) return;
  const warning = t(
    "Some changes missed a move to another audience. They are saved in your private notes: {titles}",
    { titles: formatNames(titles.map((name) => t("“{name}”", { name }))) },
  );
  recordLostWrite(parentOf(held, space).core, warning);
  device.troubles.onLostWrite.emit();
}

/** Resolves with the title of the private note, if it has created one. */
async function keep(held: OpenSpaces, from: NoteRef, move: NoteMove & Stamp): Promise<string[]> {
  const { core } = from.space;
  const isMover = move.id.replica === core.log;
  const versions = await lateVersions(from, move.edits);
  const own = versions && isSame(versions.before, versions.after) ? undefined : versions;
  const hasComments =
    seqOf(await lastComments(core, from.note), core.log) > seqOf(move.comments, core.log);
  if (own === undefined && !hasComments && !isMover) return [];
  // A device that was offline lacks the base, because the relay has erased it.
  const { base, text, labels } = await withNote(from, (original) => ({
    base: original.base(move.copy)?.content,
    text: original.text.content,
    labels: storedLabels(original, move.copy),
  }));
  const isComplete = base !== undefined && (isMover || own !== undefined);
  const late = isComplete ? { before: base, after: text } : (own ?? { before: text, after: text });
  const now = await lastLabels(from);
  const isRelabelled =
    isMover && labels.length > 0 && now?.some((label, at) => label !== labels[at]) === true;
  if (isSame(late.before, late.after) && !hasComments && !isRelabelled) return [];

  const to = await newLateEditsNote(held, from, bytesOfId(core.log));
  if (to === undefined) return [];
  const { space } = to;
  await copyFiles(from, to, late.after);
  await withNote(to, async (kept) => {
    kept.createBase(move.copy).put(late.before, copyOrigin);
    if (isRelabelled) storeLateLabels(kept, move.copy, labels, now);
    kept.text.put(late.after, copyOrigin);
    await kept.commit();
  });
  if (hasComments) await copyComments(from, to, movedHeader);
  await rememberWithheld(to, [{ original: to.note, withheld: await withheldFrom(from) }]);
  await recordLateEdits(space.core, to.note, move.copy);
  const title = lateTitle(now?.[0] ?? labels[0]);
  await space.catalog.createNotes([{ id: to.note, title }]);
  return [title];
}
