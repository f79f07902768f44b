/**
 * Imports an iCalendar file: new events into one folder, and revisions into their notes. A note's
 * text is written before the note is listed, so an interrupted import leaves only whole events, and
 * repeating it adds the rest.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { eventContent } from "../../model/events/event-content.ts";
import { recordFor } from "../../model/events/ics/apply-revision.ts";
import { calendarTooLarge } from "../../model/events/ics/calendar-file.ts";
import { type HeldEvent, ImportPlan } from "../../model/events/ics/plan-import.ts";
import { readCalendar } from "../../model/events/ics/read-calendar.ts";
import { recordText } from "../../model/events/import-record.ts";
import { eventFolderTitle } from "../../model/note/note-labels.ts";
import type { CalendarImport, CalendarImportOptions } from "./api.ts";
import type { Space } from "../../engine/space.ts";
import type { NotePlan } from "../catalog/catalog.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { EarlierNotes } from "../import/earlier-notes.ts";
import { writeFirstText } from "../import/first-text.ts";
import { untilCurrent } from "../import/until-current.ts";
import { eventFolderId } from "./event-folder.ts";
import { reviseEvent } from "./revise-event.ts";

const addedMax = 10_000;
/** The number of events that are read without a pause, or committed together. */
const batchSize = 128;

/** Rejects with a `CalendarError` before writing anything, or with a storage error. */
export async function importCalendar(
  space: Space,
  known: ReadonlyMap<DocumentId, CalendarEvent>,
  text: string,
  options: CalendarImportOptions,
): Promise<CalendarImport> {
  const { device, mayWrite } = space.core;
  // Untranslated: an error for programs.
  if (!mayWrite) throw new Error("A read-only member cannot import a calendar.");
  const nowMs = device.env.clock.now();
  const file = readCalendar(text, options.zone, nowMs);
  await space.catalog.untilCurrent();
  const isOnlyMe = kindOf(space.core) === "private notes";
  const held = [...heldIn(space, known), ...(isOnlyMe ? await heldElsewhere(space, options) : [])];
  const includesPrivate = isOnlyMe || options.includesPrivate === true;
  const plan = new ImportPlan(file, held, { ...options, nowMs, includesPrivate });
  let count = 0;
  for (const read of file.events) {
    plan.take(read);
    if (plan.added.length > addedMax) throw calendarTooLarge();
    if (++count % batchSize === 0) await device.scheduler.sleep(0);
  }
  plan.finish();
  const { added, skipped, failed } = plan;
  added.sort((a, b) => a.read.event.when.start.localeCompare(b.read.event.when.start));
  const updated = await writeEvents(
    space,
    plan,
    file.name || options.name || eventFolderTitle,
    options,
  );
  // A cancelled event gets a note too, so that an older file cannot add it.
  const cancelled = added.filter(({ read }) => read.event.isCancelled).length;
  return { added: added.length - cancelled, updated: updated + cancelled, ...skipped, failed };
}

function heldIn(space: Space, events: ReadonlyMap<DocumentId, CalendarEvent>): HeldEvent[] {
  const tree = space.catalog.tree.get();
  return [...events].flatMap(([note, event]) => {
    const row = tree.get(note);
    return row === undefined || tree.is("trashed", note) ? [] : { note, title: row.title, event };
  });
}

async function heldElsewhere(
  space: Space,
  { agenda }: CalendarImportOptions,
): Promise<HeldEvent[]> {
  const others = (agenda?.audiences.get() ?? []).filter((each) => each.space !== space);
  const held = await Promise.all(
    others.map(async ({ space: other }) =>
      heldIn(other, (await (await other.events()).read()).eventsByNote),
    ),
  );
  return held.flat().map((each) => ({ ...each, isElsewhere: true }));
}

/** Returns how many events have changed. The others count in the plan as known or failed. */
async function writeEvents(
  space: Space,
  plan: ImportPlan,
  name: string,
  { onProgress }: CalendarImportOptions,
): Promise<number> {
  const { core, catalog } = space;
  const { added: events, revised } = plan;
  const total = events.length + revised.length;
  const earlier = new EarlierNotes(core, catalog).all(`calendar ${name}`);
  const id =
    earlier.find((each) => space.catalog.tree.get().isListed(each)) ??
    eventFolderId(space.tag, catalog, name);
  const folder: NotePlan = { id, title: name, kind: "folder" };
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
      const isFolderNew = done === 0 && space.catalog.tree.get().get(id) === undefined;
      await Promise.race([
        catalog.createNotes(isFolderNew ? [folder, ...plans] : plans),
        problem.promise,
      ]);
      // The next import recognises only the events that have been applied.
      await Promise.race([untilCurrent(core, ended.signal), problem.promise]);
      onProgress?.(done + batch.length, total);
    }
    let updated = 0;
    for (const [at, notes] of revised.entries()) {
      if (await Promise.race([revise(space, plan, notes), problem.promise])) updated++;
      onProgress?.(events.length + at + 1, total);
    }
    return updated;
  } finally {
    ended.abort();
    unsubscribe();
  }
}

async function revise(
  space: Space,
  { skipped, failed }: ImportPlan,
  notes: ImportPlan["revised"][number],
): Promise<boolean> {
  const results = new Set<string>();
  for (const [note, revision] of notes) {
    const result = await reviseEvent(space, note, revision);
    results.add(result);
    if (result !== "refused") continue;
    const title = space.catalog.tree.get().get(note)?.title ?? "";
    failed.push({ title, reason: t("This note is read-only on this device.") });
  }
  if (results.size === 1 && results.has("same")) skipped.known++;
  return results.has("changed");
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
