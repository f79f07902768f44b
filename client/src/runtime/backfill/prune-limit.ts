/**
 * Limits an owner's command to the relay to prune the logs that a snapshot covers. Each log is kept
 * from its first unexpired disappearing entry on, because snapshots omit those.
 */
import { readCovered } from "@skein/shared/read-models/covered-rows.ts";
import { dueEntries } from "@skein/shared/read-models/expiry-queue.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import { baseOfRow, type PruneRow, type PruneStatement } from "@skein/shared/log/prune-command.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { hasBase, logsToRescan, stateIn } from "./backfill-state.ts";

type Command = Pick<PruneStatement, "number" | "rows">;

/** Undefined while the device cannot tell which entries are unexpired. */
export async function limitPruning(
  core: SpaceCore,
  relays: readonly Pick<Session, "holdsFrom" | "holdsTo">[],
  command: Command,
): Promise<Command | undefined> {
  const { tag, device } = core;
  const { kv, store, suite } = device;
  const applied = await store.applied(tag);
  const heads = new Map((await store.heads(tag)).map((head) => [head.replica, head]));
  const [state, expiring] = await kv.read([stores.expiries], (tx) =>
    Promise.all([stateIn(tx, tag), dueEntries(tx, tag, Number.MAX_SAFE_INTEGER - 1)]),
  );
  const firsts = new Map<ReplicaId, number>();
  for (const { replica, seq } of expiring)
    firsts.set(replica, Math.min(seq, firsts.get(replica) ?? seq));
  const isScanned = (log: ReplicaId): boolean =>
    state?.isComplete === true && !relays.some((relay) => logsToRescan(state, relay).includes(log));

  const rows: PruneRow[] = [];
  let [isSeeding, isUnsure] = [false, false];
  for (const row of command.rows) {
    const { replica, branch } = baseOfRow(suite, row);
    const head = heads.get(replica);
    if (head === undefined || (applied.vector.get(replica) ?? 0) < row.seq) return undefined;
    const seq = Math.min(row.seq, (firsts.get(replica) ?? Infinity) - 1);
    // A new or restored relay accepts the rest of this log only after a command says where it begins.
    if (relays.some((relay) => relay.holdsTo(replica) < head.from - 1)) {
      isSeeding = true;
      rows.push(
        (await rowAt(
          core,
          row,
          Math.min(row.seq, Math.max(seq, head.from - 1, ownFirst(branch))),
        )) ?? row,
      );
    } else if (hasBase(head) && !isScanned(replica)) isUnsure = true;
    else if (seq >= ownFirst(branch)) {
      const limited = await rowAt(core, row, seq);
      if (limited !== undefined) rows.push(limited);
    }
  }
  // A snapshot or a fork may have replaced the rows while they were read.
  if ((await store.applied(tag)).version !== applied.version) return undefined;
  if (isSeeding) return { number: command.number, rows };
  // Counting only the pruned entries lets a later order for the same snapshot prune the rest.
  return isUnsure ? undefined : { number: rows.reduce((sum, { seq }) => sum + seq, 0), rows };
}

async function rowAt(
  { device, tag }: SpaceCore,
  row: PruneRow,
  seq: number,
): Promise<PruneRow | undefined> {
  if (seq === row.seq) return row;
  const { replica } = baseOfRow(device.suite, row);
  const next = await readCovered(device.kv, tag, { replica, seq: seq + 1 });
  const hash = next?.previous ?? (await device.store.hashes(tag, replica, seq, seq))[0];
  return hash && { ...row, seq, hash };
}
