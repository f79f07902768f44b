/** Finds the surplus notes of an event that several devices imported while they were apart. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { lineageOf } from "../note/derived-ids.ts";
import type { CalendarEvent } from "./event.ts";
import { propertiesOf } from "./event-properties.ts";
import { compareRevisions, isImportedValue, recordsOf } from "./import-record.ts";

/** Whether its properties are still those of the import. A card counts as a change. */
export function isAsImported(event: CalendarEvent): boolean {
  const records = recordsOf(event.imported);
  const values = [...propertiesOf(event)].filter(([name]) => name !== "imported");
  return (
    // The title and the description have a digest too.
    values.length + 2 === records[0]?.digests.size &&
    values.every(([name, value]) => isImportedValue(records, name, value))
  );
}

/**
 * Maps each surplus note to the one that stands for it: the newest revision, then one that a member
 * changed, then the lowest id. A note whose event a member changed is never surplus.
 */
export function surplusTwins(
  events: ReadonlyMap<DocumentId, CalendarEvent>,
): Map<DocumentId, DocumentId> {
  const imported = [...events].filter(([, event]) => event.uid && event.imported);
  const surplus = new Map<DocumentId, DocumentId>();
  for (const group of Map.groupBy(imported, ([, { uid }]) => uid).values()) {
    if (group.length < 2) continue;
    const [first, ...others] = group
      .flatMap(([note, event]) => {
        const [record] = recordsOf(event.imported);
        return record?.lineage === lineageOf(note)
          ? { note, record, isUnchanged: isAsImported(event) }
          : [];
      })
      .sort(
        (a, b) =>
          compareRevisions(b.record, a.record) ||
          Number(a.isUnchanged) - Number(b.isUnchanged) ||
          (a.note < b.note ? -1 : 1),
      );
    for (const { note, isUnchanged } of others)
      if (first && isUnchanged) surplus.set(note, first.note);
  }
  return surplus;
}
