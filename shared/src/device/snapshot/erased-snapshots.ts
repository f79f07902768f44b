/** Replaces the snapshots that hold erased messages or notes. */
import { isMalformed } from "../../bytes/malformed.ts";
import { dominates } from "../../clock/version-vector.ts";
import { type DoneErasure, hasErasedPart, predatesErasure } from "./erasures.ts";
import { erasedIn } from "./local-checkpoints.ts";
import { decodeManifest, type Manifest, vectorOf } from "./manifest.ts";
import { deleteOthers } from "./others-snapshots.ts";
import type { StaleSnapshotsOptions } from "./stale-snapshots.ts";

/** False if it has to run again. */
export async function replaceErased(
  options: StaleSnapshotsOptions,
  erasures: readonly DoneErasure[],
): Promise<boolean> {
  const canReplay = (await options.host.canReplay?.()) ?? true;
  const isStale = (manifest: Manifest): boolean =>
    predatesErasure(manifest, erasures) || hasErasedPart(manifest, erasedIn(options.host));
  const isReplaced = await replaceOwn(options, isStale, canReplay);
  // Without a replay, nothing else deletes the chunks of a discarded checkpoint.
  if (!canReplay && !options.isClosed()) await options.checkpoints.sweep();
  if (!isReplaced) return false;
  return !canReplay || !options.host.isOwner || deleteOthers(options, isStale);
}

/** The new notice removes the old key from the relay. */
async function replaceOwn(
  options: StaleSnapshotsOptions,
  isStale: (manifest: Manifest) => boolean,
  canReplay: boolean,
): Promise<boolean> {
  const { registerStore, shelf, suite, space, host, checkpoints } = options;
  const ifStale = (bytes: Uint8Array | undefined): Manifest | undefined => {
    const manifest = bytes && decodeManifest(suite, space, bytes);
    if (manifest === undefined || isMalformed(manifest)) return undefined;
    return isStale(manifest) ? manifest : undefined;
  };
  if (ifStale(await shelf.checkpoint())) {
    if (!canReplay) await shelf.keep(undefined);
    else if (!(await checkpoints.replay(await checkpoints.base(), host.applied))) return false;
  }
  const held = options.isClosed() ? undefined : ifStale((await shelf.held())?.manifest);
  const stale = held ?? (await publishedButNotHeld(options));
  if (stale === undefined || !isStale(stale)) return true;
  if (registerStore.notice.published !== undefined) {
    if (host.mayWrite && canReplay) return options.publish();
    // The relay may have pruned the entries that it covers, so this device waits for a replacement.
    if (!(await isCovered(options, stale))) return false;
    options.withdraw();
  }
  if (held !== undefined) await shelf.hold(undefined);
  await checkpoints.sweep();
  return true;
}

/** This device's published snapshot, if it has installed another device's since. */
async function publishedButNotHeld(options: StaleSnapshotsOptions): Promise<Manifest | undefined> {
  const { registerStore, shelf, source, self } = options;
  const [root] = registerStore.notice.published?.root.chunks ?? [];
  if (root === undefined || options.isClosed() || (await shelf.held())?.root.includes(root))
    return undefined;
  const own = options.offers().find(({ author }) => author === self);
  const manifest = own && (await source.manifest(own));
  return manifest === "void" ? undefined : manifest;
}

/** Whether another device's confirmed, undisputed snapshot covers this device's. */
async function isCovered(options: StaleSnapshotsOptions, own: Manifest): Promise<boolean> {
  for (const offer of options.offers()) {
    const isConfirmed = offer.witnesses.length > 0 || offer.isOwnWitness;
    if (offer.author === options.self || !isConfirmed || offer.refusedBy.length > 0) continue;
    const manifest = await options.source.manifest(offer);
    if (manifest === undefined || manifest === "void") continue;
    if (dominates(vectorOf(manifest), vectorOf(own))) return true;
  }
  return false;
}
