/** Separate from file-shelf.ts, which the first load does not need. */
import type { BlobId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Kv } from "./kv.ts";
import { stores } from "./stores.ts";
import type { KeptFile } from "./file-shelf.ts";

/** The names of what only this device has in whole, read with little else before the first paint. */
export async function outgoingFiles(kv: Kv, space: SpaceTag): Promise<readonly BlobId[]> {
  return kv.read([stores.outgoing, stores.keptFiles], async (tx) => {
    const rows = await tx.range(stores.outgoing, beginningWith(space));
    const names = rows.map(({ key }) => partOf<BlobId>(key, 1));
    const kept = await Promise.all(names.map((name) => tx.get(stores.keptFiles, [space, name])));
    return names.filter((_, at) => (kept[at] as KeptFile | undefined)?.as !== "shared");
  });
}
