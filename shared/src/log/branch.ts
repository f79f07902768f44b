/**
 * Branches of forked logs. A log forks when a copy or restored backup of a device signs a different
 * entry at the same seq. Both branches are kept. The one whose first entry has the smaller hash
 * remains the replica's log. The other becomes a log whose id is derived from that entry, so all
 * devices compute the same id independently.
 *
 * A branch may start with entries that both logs share, because a batch can be cut only at its
 * signature. Those entries have no effect in the branch.
 */
import { bytesOfId, idBytes, replicaId, type ReplicaId } from "../id/id.ts";
import { publicKeyBytes, replicaIdOf } from "./replica-key.ts";
import { compareBytes, equalBytes } from "../bytes/bytes.ts";
import type { VerifyingSuite } from "./suite.ts";

export interface Branch {
  /** The replica whose key signs the branch. Entry headers contain this id, not the branch's. */
  readonly signer: ReplicaId;
  /** The first seq at which the two logs differ, at least 1. */
  readonly seq: number;
  /** The hash of the branch's entry at `seq`. */
  readonly hash: Uint8Array;
}

export interface HeldBranch extends Branch {
  /** The hash of the entry before the first stored one, or zeros before seq 1. */
  readonly base: Uint8Array;
}

const branchLabel = "skein/fork";

/** The log id of a branch: `H("skein/fork", signer ‖ hash)[:16]`. */
export const branchIdOf = (
  suite: VerifyingSuite,
  { signer, hash }: Pick<Branch, "signer" | "hash">,
): ReplicaId =>
  replicaId(suite.hash(branchLabel, bytesOfId(signer), hash).subarray(0, idBytes.replica));

/** Whether the entry with `hash` stays in the replica's log when `other` has the same seq. */
export const staysInLog = (hash: Uint8Array, other: Uint8Array): boolean =>
  compareBytes(hash, other) < 0;

/** The replica whose key signs a log, and whose id is in its entry headers. */
export const signerOf = ({
  replica,
  branch,
}: {
  readonly replica: ReplicaId;
  readonly branch?: Branch;
}): ReplicaId => branch?.signer ?? replica;

/** Whether `publicKey` is the signing key of this log or branch. */
export function isKeyOf(
  suite: VerifyingSuite,
  replica: ReplicaId,
  branch: Branch | undefined,
  publicKey: Uint8Array,
): boolean {
  if (publicKey.length !== publicKeyBytes) return false;
  const signer = replicaIdOf(suite, publicKey);
  if (branch === undefined) return signer === replica;
  return signer === branch.signer && branchIdOf(suite, branch) === replica;
}

/**
 * The branches that may have forked from `log` at or before its `seq`. A device that did not know
 * of the fork may have meant one of their entries.
 */
export const branchesForkedFrom = <Held extends { readonly branch?: Branch }>(
  heads: readonly Held[],
  log: { readonly replica: ReplicaId; readonly seq: number; readonly branch?: Branch },
): readonly Held[] =>
  heads.filter(
    ({ branch }) =>
      branch?.signer === signerOf(log) &&
      branch.seq <= log.seq &&
      branch.seq > (log.branch?.seq ?? 0),
  );

/** Whether the batch contains the entry that identifies the branch. */
export function containsForkEntry(
  branch: Branch,
  first: number,
  hashes: readonly Uint8Array[],
): boolean {
  const hash = hashes[branch.seq - first];
  return hash !== undefined && equalBytes(hash, branch.hash);
}

/** For spreading into rows and batches: `{ branch }`, or an empty object. */
export const ifBranch = (branch: Branch | undefined): { readonly branch?: Branch } => {
  if (branch === undefined) return {};
  const { signer, seq, hash } = branch;
  return { branch: { signer, seq, hash } };
};

/** The seq of a log's first own entry: the fork point of a branch, otherwise 1. */
export const ownFirst = (branch: { readonly seq: number } | undefined): number => branch?.seq ?? 1;

/** Like `ifBranch`, for heads, which also include the base. */
export const ifHeldBranch = (
  branch: Branch | undefined,
  base: Uint8Array,
): { readonly branch?: HeldBranch } => {
  if (branch === undefined) return {};
  const { signer, seq, hash } = branch;
  return { branch: { signer, seq, hash, base } };
};

/**
 * The base of a log whose first stored batch is this one. It is 0, except that a branch may start
 * anywhere up to its own first entry.
 */
export const beginsAfter = ({
  first,
  branch,
}: {
  readonly first: number;
  readonly branch?: { readonly seq: number } | undefined;
}): number => (branch !== undefined && first <= branch.seq ? first - 1 : 0);
