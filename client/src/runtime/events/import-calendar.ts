/**
 * Imports an iCalendar file: new events into one folder, and revisions into their notes. A note's
 * text is written before the note is listed, so an interrupted import leaves only whole events, and
 * repeating it adds the rest.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { eventContent } from "../../model/events/event-content.ts";
import { recordFor } from "../../model/events/ics/apply-revision.ts";
import type { ImportPlan } from "../../model/events/ics/plan-import.ts";
import { recordText } from "../../model/events/import-record.ts";
import type { CalendarImport, CalendarImportOptions, CalendarPreview } from "./api.ts";
import type { Space } from "../../engine/space.ts";
import type { NotePlan } from "../catalog/catalog.ts";
import { writeFirstText } from "../import/first-text.ts";
import { untilCurrent } from "../import/until-current.ts";
import { outcomeOf } from "./calendar-outcome.ts";
import { planCalendar, type PlannedCalendar } from "./plan-calendar.ts";
import { reviseEvent } from "./revise-event.ts";

/** The number of events that are committed together. */
const batchSize = 128;

export async function countImported(
  space: Space,
  known: ReadonlyMap<DocumentId, CalendarEvent>,
  text: string,
  options: CalendarImportOptions,
): Promise<number> {
  if ([...known.values()].every(({ uid }) => uid === undefined)) return 0;
  return (await planCalendar(space, known, text, options)).plan.importedCount;
}

export async function previewCalendar(
  space: Space,
  known: ReadonlyMap<DocumentId, CalendarEvent>,
  text: string,
  options: CalendarImportOptions,
): Promise<CalendarPreview> {
  const { plan } = await planCalendar(space, known, text, options);
  return outcomeOf(space, plan, (note, revision) =>
    reviseEvent(space, note, revision, { isPreview: true }),
  );
}

/** Rejects with a `CalendarError` before writing anything, or with a storage error. */
export async function importCalendar(
  space: Space,
  known: ReadonlyMap<DocumentId, CalendarEvent>,
  text: string,
  options: CalendarImportOptions,
): Promise<CalendarImport> {
  const done = await writeEvents(space, await planCalendar(space, known, text, options), options);
  return {
    added: done.added.length,
    updated: done.updated.length,
    known: done.known.length,
    past: done.past.length,
    private: done.private.length,
    missing: done.missing.length,
    failed: done.failed,
  };
}

async function writeEvents(
  space: Space,
  { plan, folder }: PlannedCalendar,
  { onProgress }: CalendarImportOptions,
): Promise<CalendarPreview> {
  const { core, catalog } = space;
  const { added: events, revised } = plan;
  const total = events.length + revised.length;
  // On a full disk a write waits for free space. Fail instead of keeping the user waiting.
  const problem = Promise.withResolvers<never>();
  const ended = new AbortController();
  const unsubscribe = core.onTrouble.on((error) => {
    if (error !== undefined) problem.reject(error);
  });
  try {
    for (let done = 0; done < events.length; done += batchSize) {
      const batch = events.slice(done, done + batchSize);
      const plans = await Promise.race([writeTexts(space, batch, folder.id), problem.promise]);
      const isFolderNew = done === 0 && space.catalog.tree.get().get(folder.id) === undefined;
      await Promise.race([
        catalog.createNotes(isFolderNew ? [folder, ...plans] : plans),
        problem.promise,
      ]);
      // The next import recognises only the events that have been applied.
      await Promise.race([untilCurrent(core, ended.signal), problem.promise]);
      onProgress?.(done + batch.length, total);
    }
    return await outcomeOf(
      space,
      plan,
      (note, revision) => Promise.race([reviseEvent(space, note, revision), problem.promise]),
      (count) => onProgress?.(events.length + count, total),
    );
  } finally {
    ended.abort();
    unsubscribe();
  }
}

function writeTexts(
  { core, catalog, peers }: Space,
  events: ImportPlan["added"],
  parent: DocumentId,
): Promise<NotePlan[]> {
  return Promise.all(
    events.map(async ({ read: { title, event, description }, revision }) => {
      const id = catalog.newNoteId();
      const imported = [recordText(recordFor(id, revision))];
      const content = eventContent({ ...event, imported }, description);
      await writeFirstText(core, peers, id, { content, files: [] });
      return { id, title, parent };
    }),
  );
}
