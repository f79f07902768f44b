/** Records when a tab uses a file, so that the budget evicts other files first (file-budget.ts). */
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Well within the time for which the budget spares a used file. */
const renewEveryMs = 10 * 60_000;

export function markUsed({ device, tag }: SpaceCore, object: ObjectRef): void {
  const store = new DeviceFileStore(device.kv, tag);
  // A file must open from a full or read-only disk. At worst it is evicted and downloaded again.
  store.touch(object, device.env.clock.now()).catch(() => {});
}

/** Keeps the file in use until the returned function is called. */
export function holdInUse(core: SpaceCore, object: ObjectRef): () => void {
  markUsed(core, object);
  return core.device.scheduler.every(renewEveryMs, () => markUsed(core, object));
}
