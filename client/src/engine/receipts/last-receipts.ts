/** Lets a program that closes send the receipts that still wait for their turn. */
import type { SpaceCore } from "../core/space-core.ts";
import type { LedReplica } from "../core/leader-service.ts";

const pollMs = 5;
/** A slow disk or relay delays closing by at most this long. */
const waitMsMax = 3_000;

const led = new WeakMap<SpaceCore, LedReplica>();

/** Call in the leader tab. Returns a function that ends the registration. */
export function holdLastReceipts(space: LedReplica): () => void {
  led.set(space.core, space);
  return () => led.delete(space.core);
}

/** Resolves once they are stored and handed to the relay, or at once if another tab is the leader. */
export async function sendLastReceipts(core: SpaceCore): Promise<void> {
  const space = led.get(core);
  if (space === undefined) return;
  const { replica, effects } = space;
  // A read mark reaches its register through `effects`.
  const isDone = (): boolean => effects.pending === 0 && replica.flushRegisters();
  await core.device.scheduler.poll(pollMs, isDone, waitMsMax);
}
