/**
 * The ticks that a large space's channel last showed. Deriving a tick needs every member, so the
 * next start shows these until the members have loaded. A tick never goes back, so they are still true.
 */
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { outlineKey } from "../../engine/core/space-preview.ts";
import type { Receipt } from "./api.ts";

export type Ticks = ReadonlyMap<OrderKey, Receipt>;

const ticksKey = ({ tag }: SpaceCore, channel: DocumentId): readonly string[] => [
  tag,
  `ticks 1 ${channel}`,
];

export const readTicks = (core: SpaceCore, channel: DocumentId): Promise<Ticks> =>
  core.device.kv.read(
    [stores.receipts],
    async (tx) => new Map((await tx.get(stores.receipts, ticksKey(core, channel))) as Ticks),
  );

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
