/** Caches the tasks and events of a space's notes in one database row, which can be rebuilt. */
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { KvFailure, type Reading } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentRow } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import type { Task } from "../../model/tasks/task.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Raise it when tasks are read differently. The row is then rebuilt. */
const format = 4;

export type IndexedNote = readonly [
  lastUpdate: number,
  tasks: readonly Task[],
  finished?: readonly Task[],
  event?: CalendarEvent,
];

interface Row {
  readonly format: number;
  /** JSON, which loads faster than thousands of cloned objects. */
  readonly notes: string;
}

export async function loadTasks({ device, tag }: SpaceCore): Promise<Map<DocumentId, IndexedNote>> {
  const row = (await device.kv.read([stores.words], (tx) =>
    tx.get(stores.words, [tag, "tasks"]),
  )) as Row | undefined;
  return new Map(
    row?.format === format ? (JSON.parse(row.notes) as [DocumentId, IndexedNote][]) : [],
  );
}

/** The number of each document's last update. */
export async function lastUpdates(tx: Reading, space: SpaceTag): Promise<Map<DocumentId, number>> {
  const rows = await tx.range(stores.documents, beginningWith(space));
  return new Map(
    rows.map(({ key, value }) => [partOf<DocumentId>(key, 1), (value as DocumentRow).last]),
  );
}

/** Omits notes that changed since they were read, so that erased text is never written back. */
export async function saveTasks(
  { device, tag }: SpaceCore,
  notes: ReadonlyMap<DocumentId, IndexedNote>,
): Promise<void> {
  try {
    await device.kv.write([stores.words, stores.documents], "relaxed", async (tx) => {
      const last = await lastUpdates(tx, tag);
      const current = [...notes].filter(([note, [update]]) => last.get(note) === update);
      const row: Row = { format, notes: JSON.stringify(current) };
      if (current.length > 0) tx.put(stores.words, [tag, "tasks"], row);
    });
  } catch (error) {
    // The row is only a cache, so a full disk is no error.
    if (!(error instanceof KvFailure)) throw error;
  }
}
