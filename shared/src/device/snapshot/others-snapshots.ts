/**
 * Lets an owner delete other devices' snapshots that hold erased content, because their publishers
 * may never return. Only the manifest is deleted. It has the keys of all parts, and the parts
 * themselves may also belong to newer snapshots.
 *
 * Invariant: a snapshot is deleted only after this device has offered an undisputed one that can
 * take its place.
 */
import { isMalformed } from "../../bytes/malformed.ts";
import { dominates, seqOf, type VersionVector } from "../../clock/version-vector.ts";
import type { ReplicaId } from "../../id/id.ts";
import type { Session } from "../../sync/session.ts";
import { decodeManifest, type Manifest, vectorOf } from "./manifest.ts";
import type { Published } from "./notice.ts";
import type { StaleSnapshotsOptions } from "./stale-snapshots.ts";

interface StaleSnapshot {
  readonly published: Published;
  /** The entries that its replacement must cover. */
  readonly needed: VersionVector;
}

/** False if it has to run again. */
export async function deleteOthers(
  options: StaleSnapshotsOptions,
  isStale: (manifest: Manifest) => boolean,
): Promise<boolean> {
  const { board, self, host } = options;
  const stale: StaleSnapshot[] = [];
  let isComplete = true;
  for (const [author, published] of board.snapshots) {
    const manifest = author === self ? "void" : await manifestOf(options, published);
    if (manifest === undefined) isComplete = false;
    if (manifest === undefined || manifest === "void" || !isStale(manifest)) continue;
    const needed = neededOf(options, author, manifest);
    if (dominates(host.applied, needed)) stale.push({ published, needed });
    else isComplete = false;
  }
  return (stale.length === 0 || (await replace(options, stale))) && isComplete;
}

async function replace(
  options: StaleSnapshotsOptions,
  stale: readonly StaleSnapshot[],
): Promise<boolean> {
  const { board, self, host, leases } = options;
  const offer = options.offers().find(({ author }) => author === self);
  const replacement = await replacementFor(options, stale);
  if (offer === undefined || replacement === undefined) {
    // The check runs again when the new notice has been stored and sent.
    return (await options.publish()) && (await replacementFor(options, stale)) !== undefined;
  }
  if (board.snapshots.get(self)?.root.chunks[0] !== offer.root.chunks[0]) return true;
  if (offer.refusedBy.length > 0 || !(await leases.bring(replacement, offer.root.chunks)))
    return false;
  const roots = stale.flatMap(({ published }) => published.root.chunks);
  if (options.isClosed() || (await host.deleteBlobs?.(roots)) === false) return false;
  for (const { published } of stale) options.manifests.set(published, "void");
  return true;
}

/** The snapshot that this device holds, if it covers what the stale ones are needed for. */
async function replacementFor(
  { shelf, suite, space }: StaleSnapshotsOptions,
  stale: readonly StaleSnapshot[],
): Promise<Manifest | undefined> {
  const held = await shelf.held();
  const own = held && decodeManifest(suite, space, held.manifest);
  if (own === undefined || isMalformed(own)) return undefined;
  return stale.every(({ needed }) => dominates(vectorOf(own), needed)) ? own : undefined;
}

/**
 * A writer's snapshot is needed for every entry that a relay has or had, since an order to prune
 * them may be pending. A former writer's can also cover late entries, which nobody applies.
 */
function neededOf(
  options: StaleSnapshotsOptions,
  publisher: ReplicaId,
  { logs }: Manifest,
): VersionVector {
  const isOffered = options.offers().some(({ author }) => author === publisher);
  const reach = (relay: Session, log: ReplicaId): number =>
    isOffered ? relay.holdsTo(log) : relay.holdsFrom(log) - 1;
  const needed = logs.map(({ replica, seq }) => {
    const atRelays = options.connected().map((relay) => reach(relay, replica));
    const known = Math.max(seqOf(options.host.applied, replica), ...atRelays);
    return [replica, Math.min(seq, known)] as const;
  });
  return new Map(needed.filter(([, seq]) => seq > 0));
}

/** Returns "void" if it is invalid or deleted, and undefined if the download failed. */
async function manifestOf(
  { source, manifests, connected }: StaleSnapshotsOptions,
  published: Published,
): Promise<Manifest | "void" | undefined> {
  let manifest = manifests.get(published) ?? (await source.manifest(published, false));
  if (manifest === undefined) {
    const reply = await connected()[0]?.askForBlob({ type: "keep", blobs: published.root.chunks });
    if (reply?.type !== "lacking" || reply.blobs.length === 0) return undefined;
    manifest = "void";
  }
  manifests.set(published, manifest);
  return manifest;
}
