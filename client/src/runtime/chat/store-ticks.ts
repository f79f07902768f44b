/** Updates a channel's stored ticks (last-ticks.ts). Only a large space loads this. */
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { outlineKey } from "../../engine/core/space-preview.ts";
import type { Receipt } from "./api.ts";
import { type Ticks, ticksKey } from "./last-ticks.ts";

/** More than fit on a screen. */
const ticksMax = 100;

/** Waiting and failing can end at any time, so those ticks would not stay true. */
const isLasting = ({ level }: Receipt): boolean =>
  level === "sent" || level === "delivered" || level === "read";

/** Empties `shown`. */
export async function storeTicks(
  core: SpaceCore,
  channel: DocumentId,
  shown: Map<OrderKey, Receipt>,
): Promise<void> {
  const changed = [...shown];
  shown.clear();
  const key = ticksKey(core, channel);
  await core.device.kv.write([stores.receipts], "relaxed", async (tx) => {
    // A space that was deleted meanwhile has no outline.
    if ((await tx.get(stores.receipts, outlineKey(core.tag))) === undefined) return;
    const before = (await tx.get(stores.receipts, key)) as Ticks | undefined;
    const newest = [...new Map([...(before ?? []), ...changed])]
      .filter(([, receipt]) => isLasting(receipt))
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .slice(-ticksMax);
    tx.put(stores.receipts, key, new Map(newest));
  });
}
