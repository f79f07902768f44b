/**
 * Tracks where this device's messages moved in its log, so that a tab can update its references. In
 * a rebase, the leader tab signs unsent entries again at new positions, because another copy of the
 * device has used the old ones.
 */
import type { Rebased } from "@skein/shared/device/snapshot/unsent.ts";
import type { SpaceCore } from "./space-core.ts";

const latest = new WeakMap<SpaceCore, Rebased>();

export const lastRebase = (core: SpaceCore): Rebased | undefined => latest.get(core);

/** Returns a getter for the moves of a rebase that happens after this call. */
export function watchMoves(core: SpaceCore): () => Rebased["moves"] | undefined {
  const before = latest.get(core);
  return () => (latest.get(core) === before ? undefined : latest.get(core)?.moves);
}

export function applyRebase(core: SpaceCore, rebased: Rebased): void {
  latest.set(core, rebased);
  core.head.set(Math.max(core.head.get(), rebased.to));
  // The old positions now hold another copy's entries, so their rows would read as sent.
  core.onAnew.emit();
}

const copies = new WeakMap<SpaceCore, Rebased["moves"]>();

/**
 * The new positions of messages that a newcomer posted before the history arrived (early-posts.ts).
 * Their old positions are never reused.
 */
export const copiedPosts = (core: SpaceCore): Rebased["moves"] | undefined => copies.get(core);

export function noteCopiedPosts(core: SpaceCore, moves: Rebased["moves"]): void {
  copies.set(core, moves);
}
