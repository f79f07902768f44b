/** Tells a message that will never arrive from one that has not arrived yet. */
import { covers } from "@skein/shared/clock/version-vector.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import type { AppliedState } from "@skein/shared/device/store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { findMessage } from "./find-message.ts";

/** Whether the message's entry has been applied and the channel has fully arrived, yet it is absent. */
export async function isErasedMessage(
  core: SpaceCore,
  channel: DocumentId,
  stamp: Stamp,
): Promise<boolean> {
  const { device, tag } = core;
  const [applied, pending] = await device.kv.read([stores.applied, stores.pending], (tx) =>
    Promise.all([
      tx.get(stores.applied, tag) as Promise<AppliedState | undefined>,
      tx.range(stores.pending, { ...beginningWith(tag, channel), limit: 1 }),
    ]),
  );
  if (applied === undefined || pending.length > 0) return false;
  const { replica, seq } = stamp.id;
  if (!core.logsOf(replica).every((log) => covers(applied.vector, log, seq))) return false;
  // Look last, because the message may have arrived meanwhile.
  return (await findMessage(core, device.queries, channel, stamp)) === undefined;
}
