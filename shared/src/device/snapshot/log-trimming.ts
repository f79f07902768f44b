/**
 * Deletes this device's copy of the entries that the relay has pruned, in a space with only connected
 * documents. The device then resembles one that joined from a snapshot. Owners keep every entry, so
 * that the space can still refill an empty relay, and replay its logs after a fork.
 */
import { seqOf } from "../../clock/version-vector.ts";
import type { LogBase } from "../../log/store.ts";
import type { Session } from "../../sync/session.ts";
import type { LocalCheckpoints } from "./local-checkpoints.ts";
import type { SnapshotMaintenanceOptions } from "./maintenance.ts";
import { vectorOf } from "./manifest.ts";

export interface TrimmingOptions extends SnapshotMaintenanceOptions {
  readonly checkpoints: LocalCheckpoints;
  isClosed(): boolean;
  connected(): Session[];
}

/** The last entry of each log that can go. */
export function trimmable(options: TrimmingOptions): Omit<LogBase, "hash">[] {
  const { documents, host } = options;
  const [relay] = options.connected();
  if (documents === undefined || relay === undefined || host.isOwner) return [];
  const { exchange } = documents;
  const heads = [...exchange.holdings.logs.values()];
  if (heads.some(({ replica, branch }) => branch || exchange.isForked(replica))) return [];
  return heads.flatMap(({ replica, publicKey, from }) => {
    const seq = relay.holdsFrom(replica) - 1;
    const sharedTo = Math.max(relay.agreesTo(replica), relay.storedTo(replica));
    const isShared = seq <= Math.min(sharedTo, seqOf(host.applied, replica));
    return seq >= from && isShared ? [{ replica, publicKey, seq }] : [];
  });
}

export async function trimLogs(options: TrimmingOptions): Promise<boolean> {
  const { documents, checkpoints, host } = options;
  if ((await documents?.share()) !== "only" || !(await documents?.relayKeepsSnapshots()))
    return false;
  // Later snapshots build on this checkpoint, whatever the relay holds.
  await checkpoints.replay(await checkpoints.base(), host.applied);
  const covered = vectorOf((await checkpoints.base()) ?? { logs: [] });
  const bases: LogBase[] = [];
  for (const base of trimmable(options)) {
    const { replica, seq } = base;
    const [hash] = (await documents?.exchange.hashes(replica, seq, seq)) ?? [];
    if (hash === undefined || seq > seqOf(covered, replica)) return false;
    bases.push({ ...base, hash });
  }
  if (!options.isClosed()) await documents?.trim(bases);
  return trimmable(options).length === 0;
}
