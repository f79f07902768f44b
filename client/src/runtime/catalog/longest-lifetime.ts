import type { SpaceCore } from "../core/space-core.ts";
import { viewInRow } from "./catalog-row.ts";

/** The longest message lifetime that any channel has ever had. Undefined if the catalog cannot be read yet. */
export async function longestLifetimeDays(core: SpaceCore): Promise<number | undefined> {
  const row = await core.device.models.catalog(core.tag);
  const tails = await core.device.models.tails(core.tag);
  const tail = tails.find(({ document }) => document === core.documents.catalog);
  if (tail === undefined) return 0;
  const view = row !== undefined && row.upTo >= tail.upTo ? viewInRow(row) : undefined;
  // Turning the setting off stores 0 days, so only spaces that have used it need the engine.
  if (view?.channels.every(({ stays }) => stays === undefined)) return 0;
  const loaded = await import("./catalog-engine.ts")
    .then(({ readCatalog }) => readCatalog(core))
    .catch(() => undefined);
  try {
    return loaded?.catalog.longestLifetimeDays();
  } finally {
    loaded?.catalog.close();
  }
}
