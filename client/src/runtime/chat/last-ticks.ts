/**
 * The ticks that a large space's channel last showed. Deriving a tick needs every member, so the
 * next start shows these until the members have loaded. A tick never goes back, so they are still true.
 */
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Receipt } from "./api.ts";

export type Ticks = ReadonlyMap<OrderKey, Receipt>;

export const ticksKey = ({ tag }: SpaceCore, channel: DocumentId): readonly string[] => [
  tag,
  `ticks 1 ${channel}`,
];

export const readTicks = (core: SpaceCore, channel: DocumentId): Promise<Ticks> =>
  core.device.kv.read(
    [stores.receipts],
    async (tx) => new Map((await tx.get(stores.receipts, ticksKey(core, channel))) as Ticks),
  );
