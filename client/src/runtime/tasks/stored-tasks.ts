/** Caches what the index knows about a space's notes in up to 256 rows, which can be rebuilt. */
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { KvFailure, type Reading } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentRow } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { indexPartOf } from "@skein/shared/read-models/note-index-rows.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import type { NoteFacts } from "../../model/lists/note-facts.ts";
import type { Task } from "../../model/tasks/task.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Raise it when notes are read differently. The rows are then rebuilt. */
const format = 5;

export type IndexedNote = readonly [
  lastUpdate: number,
  tasks: readonly Task[],
  finished?: readonly Task[],
  event?: CalendarEvent | undefined,
  facts?: NoteFacts | undefined,
];

interface Row {
  readonly format: number;
  /** JSON, which loads faster than thousands of cloned objects. */
  readonly notes: string;
}

export async function loadTasks({ device, tag }: SpaceCore): Promise<Map<DocumentId, IndexedNote>> {
  const rows = await device.kv.read([stores.words], (tx) =>
    tx.range(stores.words, beginningWith(tag, "tasks")),
  );
  const notes = new Map<DocumentId, IndexedNote>();
  for (const row of rows.map(({ value }) => value as Row)) {
    if (row.format !== format) continue;
    const stored = JSON.parse(row.notes) as [DocumentId, IndexedNote][];
    // JSON has turned missing parts into null.
    for (const [note, [update, tasks, finished, event, facts]] of stored)
      notes.set(note, [update, tasks, finished ?? [], event ?? undefined, facts ?? undefined]);
  }
  return notes;
}

/** The number of the last update of each document whose id starts with `prefix`. */
async function lastUpdates(
  tx: Reading,
  space: SpaceTag,
  prefix: string,
): Promise<Map<DocumentId, number>> {
  const range = { from: [space, prefix], before: [space, `${prefix}\uFFFF`] };
  const rows = await tx.range(stores.documents, range);
  return new Map(
    rows.map(({ key, value }) => [partOf<DocumentId>(key, 1), (value as DocumentRow).last]),
  );
}

/**
 * Rewrites the rows that hold the `changed` notes. It omits notes that changed since they were read,
 * so that erased text is never written back.
 */
export async function saveTasks(
  { device, tag }: SpaceCore,
  notes: ReadonlyMap<DocumentId, IndexedNote>,
  changed: Iterable<DocumentId> = notes.keys(),
): Promise<void> {
  const parts = new Map(
    Array.from(changed, (note) => [indexPartOf(note), [] as [DocumentId, IndexedNote][]]),
  );
  for (const entry of notes) parts.get(indexPartOf(entry[0]))?.push(entry);
  try {
    await device.kv.write([stores.words, stores.documents], "relaxed", async (tx) => {
      // Releases up to 0.5.0 stored one row.
      tx.delete(stores.words, [tag, "tasks"]);
      const saving = Array.from(parts, async ([part, entries]) => {
        const last = await lastUpdates(tx, tag, part);
        const current = entries.filter(([note, [update]]) => last.get(note) === update);
        const row: Row = { format, notes: JSON.stringify(current) };
        if (current.length > 0) tx.put(stores.words, [tag, "tasks", part], row);
        else tx.delete(stores.words, [tag, "tasks", part]);
      });
      await Promise.all(saving);
    });
  } catch (error) {
    // The row is only a cache, so a full disk is no error.
    if (!(error instanceof KvFailure)) throw error;
  }
}
