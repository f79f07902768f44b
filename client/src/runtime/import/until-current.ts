/** An import compares with the read models, which follow the log a moment later. */
import type { SpaceCore } from "../core/space-core.ts";

/** Waits until everything that this device has written is applied. Rejects with the signal's reason. */
export async function untilCurrent(core: SpaceCore, signal: AbortSignal): Promise<void> {
  const head = core.head.get();
  while ((core.vector.get().get(core.log) ?? 0) < head) {
    signal.throwIfAborted();
    await core.untilApplied(head, 200);
  }
}
