import { viewInRow } from "../catalog/catalog-row.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** A note is also unlisted while it is imported or deleted, and there can be thousands. */
const examinedMax = 4;
const withCarriers = new WeakSet<SpaceCore>();

/** Whether a program has connected a document in this space. */
export async function hasCarriers(core: SpaceCore): Promise<boolean> {
  if (withCarriers.has(core)) return true;
  const { device, tag, catalogDocuments, rules } = core;
  // Examining a document loads Yjs. The answer only makes upkeep due sooner, and is asked for again.
  if (device.firstVisit.get() === "messages") return false;
  const [tails, row] = await Promise.all([device.models.tails(tag), device.queries.catalog(tag)]);
  const notes = viewInRow(row)?.notes.map(({ id }) => id) ?? [];
  const listed = new Set([...catalogDocuments, ...notes, ...rules.deletions.byNote.get().keys()]);
  const unlisted = tails.filter(({ document }) => !listed.has(document));
  for (const { document } of unlisted.slice(0, examinedMax)) {
    const loaded = await loadNoteJobs().catch(() => undefined);
    if (!(await loaded?.isStoredCarrier(core, document))) continue;
    withCarriers.add(core);
    return true;
  }
  return false;
}
