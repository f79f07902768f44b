/**
 * Adds causal context to a new membership operation: how far its author has seen the logs that
 * affect it. All devices order operations by this alone (`membership-judgement.ts`).
 */
import type { VersionVector } from "../clock/version-vector.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import { type MembershipOperation, type SeenLog, witnessedMax } from "./membership-operation.ts";
import type { Membership } from "./membership.ts";

/** Adds `seen` (log positions) and `witness` (hashes of the target's entries), for one entry. */
export function withSight(
  operation: MembershipOperation,
  { words: rulings, memberByReplica, actEntries }: Membership,
  applied: VersionVector,
): readonly MembershipOperation[] {
  const theirs = new Map<ReplicaId, number>();
  const seen = new Map(rulings);
  if (operation.kind === "remove" || operation.kind === "role") {
    for (const [log, member] of memberByReplica) {
      const to = Math.max(applied.get(log) ?? 0, rulings.get(log) ?? 0);
      if (member === operation.member && to > 0) theirs.set(log, to);
    }
  }
  const witness = "member" in operation ? witnessOf(operation.member, theirs, actEntries) : [];
  if (operation.kind === "remove") {
    for (const log of theirs.keys()) seen.delete(log);
    return [{ ...operation, cut: listOf(theirs) }, ...seenOperation(seen), ...witness];
  }
  if (operation.kind === "seen") {
    // In a blocked log, rulings (removals and role changes) are read beyond the applied position.
    for (const { replica, seq } of operation.logs) {
      seen.set(replica, Math.max(seq, seen.get(replica) ?? 0));
    }
    return seenOperation(seen);
  }
  const isJudged = ["invite", "revoke", "role", "name", "close", "policy", "revokeDevice"].includes(
    operation.kind,
  );
  return isJudged
    ? [operation, ...seenOperation(new Map([...seen, ...theirs])), ...witness]
    : [operation];
}

/** Builds `witness`, unless there are too many entries: a partial list would void the rest. */
function witnessOf(
  member: MemberId,
  cut: ReadonlyMap<ReplicaId, number>,
  acts: Membership["actEntries"],
): readonly MembershipOperation[] {
  const seen = acts.filter(({ replica, seq }) => seq <= (cut.get(replica) ?? -1));
  const entries = [...new Set(seen.map(({ entry }) => entry))].sort();
  return cut.size === 0 || entries.length > witnessedMax
    ? []
    : [{ kind: "witness", member, entries }];
}

const seenOperation = (logs: ReadonlyMap<ReplicaId, number>): readonly MembershipOperation[] =>
  logs.size === 0 ? [] : [{ kind: "seen", logs: listOf(logs) }];

const listOf = (logs: ReadonlyMap<ReplicaId, number>): SeenLog[] =>
  [...logs].map(([replica, seq]) => ({ replica, seq })).sort(byReplica);

const byReplica = (a: SeenLog, b: SeenLog): number => (a.replica < b.replica ? -1 : 1);

/**
 * The log positions that this device applied before it learned that their author was removed or
 * invalidly admitted. A writer publishes these, and everyone applies them.
 */
export function unsaidSight(
  { reach, strangers }: Pick<Membership, "reach" | "strangers">,
  applied: VersionVector,
): SeenLog[] {
  const unsaid = new Map<ReplicaId, number>();
  for (const log of [...reach.keys(), ...strangers.keys()]) {
    const to = applied.get(log) ?? 0;
    if (to > (reach.get(log) ?? 0)) unsaid.set(log, to);
  }
  return listOf(unsaid);
}
