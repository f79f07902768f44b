/** Adds to the model the moves that the apps make by themselves: those of rows that missed their list's. */
import { readRecords } from "@skein/client/runtime/audiences/records.ts";
import { movedFields } from "./model/lists.ts";
import { Note } from "./model/model.ts";
import type { Simulation } from "./simulation.ts";

/** A copy anywhere but in a copy of its list stays unknown, so the checks of secrecy apply to it. */
export async function recordLateRows({ model, inUse }: Simulation): Promise<void> {
  for (const list of model.lists) {
    const copies = model.lists.filter(({ note }) => note.original === list.note);
    const rows = list.rows.filter(({ note }) =>
      model.notes.every((each) => each.original !== note),
    );
    if (copies.length === 0 || rows.length === 0) continue;
    const audiences = inUse.flatMap(
      ({ app }) => app.space(model.workspace.tag)?.allAudiences.get() ?? [],
    );
    for (const { space } of audiences) {
      const copy = copies.find(({ note }) => note.audience.tag === space.tag);
      for (const { note: id, original } of (await readRecords(space.core)).moves) {
        const row = rows.find(({ note }) => note.place.note === original);
        const isListed = space.catalog.tree.get().get(id) ?? space.catalog.deleted.get().has(id);
        if (!row || !isListed || model.notes.some(({ place }) => place.note === id)) continue;
        // Its mover, and so whether an owner has to erase it, depends on when it arrived.
        row.note.isDeleted.write(row.note.created, true, () => "maybe");
        if (copy === undefined) continue;
        const { audience, created } = copy.note;
        const note = new Note(row.note.title, audience, id, created, row.note);
        if (copy.note.isTrashed.ever.includes(true))
          note.isTrashed.write(created, true, () => "maybe");
        if (copy.note.isDeleted.ever.includes(true))
          note.isDeleted.write(created, true, () => "maybe");
        model.notes.push(note);
        copy.rows.push({ note, cells: movedFields(row.cells, created) });
      }
    }
  }
}
