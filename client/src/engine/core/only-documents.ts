import { beginningWith } from "@skein/shared/device/key.ts";
import { chatStores, stores } from "@skein/shared/device/stores.ts";
import type { SpaceCore } from "./space-core.ts";

/**
 * Whether the space has no content except connected documents. Notes and disappearing messages need
 * a catalog, and the operations of chat are either deferred or in its read models.
 */
export function hasOnlyDocuments({ device, tag, catalogDocuments }: SpaceCore): Promise<boolean> {
  const others = [stores.deferred, ...chatStores];
  return device.kv.read([stores.documents, ...others], async (tx) => {
    const rows = await Promise.all([
      ...catalogDocuments.map(async (id) => (await tx.get(stores.documents, [tag, id])) ?? []),
      ...others.map((store) => tx.range(store, { ...beginningWith(tag), limit: 1 })),
    ]);
    return rows.flat().length === 0;
  });
}
