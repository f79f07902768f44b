/**
 * Moves the user's late rows out of a list's original, just before this device erases it. They join
 * the moved list if that needs no consent. Otherwise they become private notes, which it offers to add.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { onlyMe } from "../conversations/only-me.ts";
import { lateRowsOf, takesRows } from "./late-rows.ts";
import { moveNote } from "./move-note.ts";
import { editsOf, hasNewReaders, type NoteRef, parentOf } from "./note-ref.ts";
import { recordLateEdits } from "./records.ts";
import { SharingRefused } from "./sharing-api.ts";
import { narrows, successorsOf } from "./successors.ts";
import { forRow, rememberWithheld, withheldFrom } from "./withheld-columns.ts";

/** After a reconnect, the list's new audience can sync later than its old one. */
const listWaitMs = { each: 500, max: 10_000 };

/**
 * Resolves with the titles of the rows that became private notes.
 * @param copy the id that the move gave the list.
 */
export async function keepLateRows(
  held: OpenSpaces,
  from: NoteRef,
  copy: DocumentId,
): Promise<string[]> {
  const { core, catalog } = from.space;
  await catalog.catchUp();
  if ((await ownRows(from)).length === 0) return [];
  const find = async (): Promise<NoteRef | undefined> =>
    (await successorsOf(held, from)).find((each) => each.note === copy && takesRows(each));
  const isFound = async (): Promise<boolean> => (await find()) !== undefined;
  await core.device.scheduler.poll(listWaitMs.each, isFound, listWaitMs.max);
  const list = await find();
  const mayJoin = list && narrows(from.space, list.space) && !hasNewReaders(from.space, list.space);
  const space = mayJoin
    ? list.space
    : held.space(await onlyMe(held, parentOf(held, from.space).tag));
  // Untranslated: an error for programs.
  if (space === undefined) throw new Error("The private notes are not open on this device.");
  const withheld = forRow(await withheldFrom(from));
  const titles: string[] = [];
  // The mover may have moved them meanwhile.
  for (const row of await ownRows(from)) {
    try {
      const moved = await moveNote(held, row, space, true, mayJoin ? copy : undefined);
      if (mayJoin) continue;
      await rememberWithheld({ space }, [{ original: moved, withheld }]);
      await recordLateEdits(space.core, moved, copy);
      titles.push(shownTitle(space.catalog.tree.get().get(moved)?.title));
    } catch (error) {
      // A row that cannot move must not hold up the erasure.
      if (!(error instanceof SharingRefused)) throw error;
    }
  }
  return titles;
}

/** Only one of the devices that wrote a row moves it, or it would be duplicated. */
async function ownRows(from: NoteRef): Promise<NoteRef[]> {
  const { core, catalog } = from.space;
  const own: NoteRef[] = [];
  for (const row of lateRowsOf(from)) {
    if (catalog.tree.get().get(row.note)?.createdBy !== core.me) continue;
    const logs = [...(await editsOf(row)).keys()].filter((log) => core.memberOf(log) === core.me);
    if ((logs.toSorted()[0] ?? core.log) === core.log) own.push(row);
  }
  return own;
}
