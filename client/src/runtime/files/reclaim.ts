/**
 * Frees a space's storage at the relay. It renews the lease (the time for which the relay keeps it)
 * of every blob that the space needs, then lets the relay delete those whose leases have ended. Any
 * doubt about what is needed cancels the deletion.
 */
import { fileKind, fileOf, objectsOf } from "@skein/shared/chat/file.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import { referenceDigest } from "@skein/shared/protocol/relay-storage.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { hasBase, hasOutlived, readBackfillState } from "../backfill/backfill-state.ts";
import { longestLifetimeDays } from "../catalog/longest-lifetime.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { setHasRelayBlobs } from "./relay-blobs-flag.ts";
import { relayStorage } from "../../engine/relays/relay-storage.ts";
import { publishedIn } from "../../engine/relays/renew-snapshots.ts";
import { renewPublished } from "./renew-published.ts";
import { fileAddedBy } from "../../engine/blobs/program-files.ts";

const readBytesMax = 262_144;

/**
 * False if it was cancelled or refused.
 * @param fileChunks lists the chunks of all applied, undeleted files; undefined if it was interrupted.
 */
export async function reclaim(
  core: SpaceCore,
  session: Session,
  fileChunks: () => Promise<readonly BlobId[] | undefined>,
): Promise<boolean> {
  const { device, tag } = core;
  const { store, models, kv } = device;
  const startedMs = Math.floor(device.env.clock.now());
  const relay = await relayStorage(core);
  const usage = session.mode === "write" ? await relay.usage() : undefined;
  if (usage === "unreachable") return false;
  const hasBlobs = usage !== undefined && usage.files.usedBytes > 0;
  await setHasRelayBlobs(kv, tag, hasBlobs);
  if (!hasBlobs) return true;

  // The request carries a digest of these two, so that the relay can refuse it if the space has
  // changed. They are read before anything derived from them.
  const [heads, registers] = await Promise.all([store.heads(tag), store.registers(tag)]);
  const { version } = await store.applied(tag);
  if ((await models.pending(tag)).length > 0) return false;
  // Deferred operations come from a newer version, and may refer to blobs.
  if ((await models.deferred(tag)).length > 0) return false;
  const [unapplied, applied] = [await unappliedChunks(core, heads), await fileChunks()];
  if (unapplied === undefined || applied === undefined) return false;
  const graceMs = await omittedLifetimeMs(core, heads);
  // A snapshot or a fork may have replaced the rows while they were read.
  if (graceMs === undefined || (await store.applied(tag)).version !== version) return false;

  const published = await publishedIn(core, registers);
  if (published === undefined) return false;
  const { board, names } = published;
  if (!(await renewPublished(core, board, session, relay))) return false;
  if ((await relay.renew([...applied, ...unapplied])) === "unreachable") return false;
  // A relay that restarted may be a backup from before these renewals.
  if (session.isClosed) return false;
  const digest = referenceDigest(heads, registers, names);
  return relay.reclaim({ startedMs, graceMs, registers: names, digest });
}

/**
 * The chunks that unapplied entries refer to. Entries that wait for a dependency or an admission
 * may become valid later. Undefined if a key is missing.
 */
async function unappliedChunks(
  { device: { store }, tag, keyring }: SpaceCore,
  heads: readonly LogHead[],
): Promise<BlobId[] | undefined> {
  const { vector } = await store.applied(tag);
  const chunks: BlobId[] = [];
  for (const { replica, branch, to } of heads) {
    let seq = Math.max(ownFirst(branch), (vector.get(replica) ?? 0) + 1);
    while (seq <= to) {
      const entries = await decryptHeld({ keyring, store }, replica, seq, readBytesMax);
      if (entries.length === 0) return undefined;
      seq += entries.length;
      for (const operation of entries.flatMap(({ plain }) => plain?.operations ?? [])) {
        chunks.push(...(fileAddedBy(operation)?.object.chunks ?? []));
        const file = operation.kind === fileKind ? fileOf(operation) : undefined;
        if (file !== undefined) chunks.push(...objectsOf(file).flatMap((each) => each.chunks));
      }
    }
  }
  return chunks;
}

/**
 * The extra time for which the relay must keep blobs. A device that started from a snapshot may
 * never get older disappearing messages, so it waits out their lifetime. Undefined if that is
 * unknown.
 */
async function omittedLifetimeMs(
  core: SpaceCore,
  heads: readonly LogHead[],
): Promise<number | undefined> {
  if (!heads.some(hasBase)) return 0;
  const days = await longestLifetimeDays(core);
  if (days === undefined) return undefined;
  const state = await readBackfillState(core);
  return state !== undefined && hasOutlived(state, days, core.device.env.clock.now())
    ? 0
    : days * dayMs;
}
