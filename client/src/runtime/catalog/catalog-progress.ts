import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { documentRow } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface CatalogProgress {
  /** The sum of the documents' last update numbers. It grows whenever the stored catalog changes. */
  readonly upTo: number;
  /** A document whose part of a snapshot has not arrived, if any. */
  readonly pending: DocumentId | undefined;
}

/** How much of the catalog's documents this device has stored. */
export function catalogProgress({
  device,
  tag,
  catalogDocuments,
}: SpaceCore): Promise<CatalogProgress> {
  return device.kv.read([stores.documents, stores.pending], async (tx) => {
    const all = await Promise.all(
      catalogDocuments.map((document) =>
        Promise.all([
          documentRow(tx, tag, document),
          tx.range(stores.pending, { ...beginningWith(tag, document), limit: 1 }),
        ]),
      ),
    );
    return {
      upTo: all.reduce((sum, [{ last }]) => sum + last, 0),
      pending: catalogDocuments[all.findIndex(([, parts]) => parts.length > 0)],
    };
  });
}
