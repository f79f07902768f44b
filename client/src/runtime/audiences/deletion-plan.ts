/**
 * Plans the permanent deletion of notes together with their originals: the trashed notes that
 * stayed behind when they were moved to another space.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { derived } from "../../platform/observable.ts";
import { checkUnlocked } from "../api/note-locked.ts";
import { type DeletionPlan, type PlannedOriginal, SharingRefused } from "./sharing-api.ts";
import { type NoteRef, siblingsOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { type Trace, traceOriginals } from "./originals.ts";
import { type MoveRecord, readRecords } from "./records.ts";

export async function planDeletion(
  held: OpenSpaces,
  tag: SpaceTag,
  notes: readonly DocumentId[],
): Promise<DeletionPlan> {
  await held.whole;
  const space = held.space(tag);
  // Untranslated: an error for programs.
  if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
  let traces = await traceAll(held, space, notes);
  if (!traces.every(({ isComplete }) => isComplete)) {
    // A conversation whose notes are all deleted may not be loaded ("idle"), but its settings still
    // record the moves.
    held.idle?.wakeWithin(space.within ?? tag);
    await space.core.ready;
    traces = await traceAll(held, space, notes);
  }
  const found = new Map(
    traces.flatMap(({ originals }) => originals.toReversed()).map((one) => [one.note, one]),
  );
  const originals = [...found.values()].filter(
    (one) => one.space !== space || !notes.includes(one.note),
  );
  const due = originals.filter((one) => fateOf(one) === "deleted");
  const affected = [...notes.map((note) => ({ space, note })), ...originals];
  let hadGuests = false;
  for (const [audience, refs] of Map.groupBy(affected, (one) => one.space)) {
    const shared = new Set((await audience.guestLinks.read()).map(({ note }) => note));
    hadGuests ||= refs.some(({ note }) => shared.has(note));
  }
  const planned = new Set(notes);
  const edits = await space.notes.trashedEdits();
  await edits.read();
  return {
    hadGuests,
    editedMeanwhile: derived([edits.all], (all) =>
      all.map(({ note }) => note).filter((note) => planned.has(note)),
    ),
    originals: originals.map((one) => ({
      title: one.space.catalog.tree.get().get(one.note)?.title ?? "",
      audience: one.space.description.get(),
      fate: fateOf(one),
    })),
    isComplete: traces.every(({ isComplete }) => isComplete),
    async run() {
      for (const note of notes) checkUnlocked(space.catalog.tree.get(), note);
      // Delete the originals first: after an interruption, the remaining ones can still be traced
      // from the note.
      const trashed = due.filter((one) => fateOf(one) === "deleted");
      for (const [audience, refs] of Map.groupBy(trashed, (one) => one.space)) {
        const ids = refs.map(({ note }) => note);
        await audience.deletion.request(ids, { recursive: false });
      }
      await space.deletion.request(notes, { recursive: false });
    },
  };
}

function fateOf({ space, note }: NoteRef): PlannedOriginal["fate"] {
  if (!space.catalog.tree.get().is("trashed", note)) return "restored";
  return space.deletion.isAllowed.get() ? "deleted" : "not allowed";
}

async function traceAll(
  held: OpenSpaces,
  space: Space,
  notes: readonly DocumentId[],
): Promise<Trace[]> {
  await Promise.all(siblingsOf(held, space).map(({ core }) => core.ready));
  const moves = new Map<Space, Promise<readonly MoveRecord[]>>();
  const movesOf = (audience: Space): Promise<readonly MoveRecord[]> =>
    getOrInsert(moves, audience, async () => (await readRecords(audience.core)).moves);
  const traces: Trace[] = [];
  for (const note of notes) {
    try {
      traces.push(await traceOriginals(held, { space, note }, { movesOf }));
    } catch (error) {
      // A newer app version edited an original, so this version cannot confirm the move.
      if (!(error instanceof SharingRefused)) throw error;
      traces.push({ originals: [], isComplete: false });
    }
  }
  return traces;
}
