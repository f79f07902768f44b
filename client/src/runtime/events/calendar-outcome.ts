/** Lists what an import does with each event, either by doing it or as a preview. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import type { FileRevision, Revised } from "../../model/events/ics/apply-revision.ts";
import type { ImportPlan, PlannedEvent } from "../../model/events/ics/plan-import.ts";
import type { CalendarPreview, PreviewedEvent } from "./api.ts";

/** Resolves with undefined if the note is read-only. */
type Revise = (note: DocumentId, revision: FileRevision) => Promise<Revised | undefined>;

const listed = ({ title, event, source }: PlannedEvent): PreviewedEvent => ({
  title,
  event,
  isPrivate: source?.isPrivate === true,
});

/** @param onRevised called after each of the plan's revisions, with their count so far. */
export async function outcomeOf(
  space: Space,
  plan: ImportPlan,
  revise: Revise,
  onRevised?: (count: number) => void,
): Promise<CalendarPreview> {
  const { skipped, omitsEvents } = plan;
  // A cancelled event gets a note too, so that an older file cannot add it.
  const { added = [], updated = [] } = Object.groupBy(
    plan.added.map(({ read }) => listed(read)),
    ({ event }) => (event.isCancelled ? "updated" : "added"),
  );
  const [known, failed] = [skipped.known.map(listed), [...plan.failed]];
  for (const [at, { read, notes }] of plan.revised.entries()) {
    const results: Revised[] = [];
    for (const [note, revision] of notes) {
      const result = await revise(note, revision);
      const title = space.catalog.tree.get().get(note)?.title ?? "";
      if (result) results.push(result);
      else failed.push({ title, reason: t("This note is locked, or read-only on this device.") });
    }
    const changed = results.find(({ isChanged }) => isChanged);
    if (changed) {
      const [before, event] = changed.events;
      updated.push({ ...listed(read), title: changed.title, event, before });
    } else if (results.length === notes.length) known.push(listed(read));
    onRevised?.(at + 1);
  }
  return {
    added,
    updated,
    known,
    past: skipped.past.map(listed),
    private: skipped.private.map(listed),
    missing: skipped.missing.map(listed),
    failed,
    omitsEvents,
  };
}
