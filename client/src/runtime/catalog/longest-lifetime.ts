import type { SpaceCore } from "../../engine/core/space-core.ts";
import { catalogProgress } from "./catalog-progress.ts";
import { viewInRow } from "./catalog-row.ts";

/**
 * The longest lifetime of disappearing messages that any channel of the space has ever had.
 * Undefined if the catalog (the list of channels) cannot be read yet.
 */
export async function longestLifetimeDays(core: SpaceCore): Promise<number | undefined> {
  const row = await core.device.queries.catalog(core.tag);
  const { upTo, pending } = await catalogProgress(core);
  if (upTo === 0 && pending === undefined) return 0;
  const isCurrent = row !== undefined && row.upTo >= upTo && pending === undefined;
  const view = isCurrent ? viewInRow(row) : undefined;
  // `stays` is the lifetime setting. Turning it off stores 0 days, so only spaces that have used it
  // need to load the Automerge history.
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
