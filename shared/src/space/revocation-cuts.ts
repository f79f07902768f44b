/**
 * Computes how much of a revoked device's logs is still attributed to its member. Any editor can
 * make everyone apply more of those logs, so only the cuts (log positions) written by the member's
 * other devices count.
 */
import { equalBytes } from "../bytes/bytes.ts";
import type { OpId } from "../crdt/crdt.ts";
import type { ReplicaId } from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import type { SeenLog } from "./membership-operation.ts";
import type { Membership } from "./membership.ts";

export interface RevocationCopy {
  readonly id: OpId;
  readonly proof: Uint8Array;
  readonly cut: readonly SeenLog[];
}

const statementOf = (proof: Uint8Array): Uint8Array => proof.subarray(0, -signatureBytes);

/** The last trusted sequence number by signer. Omits revocations that are not confirmed. */
export function revocationCuts(
  { revoked = [], memberByReplica }: Membership,
  copies: readonly RevocationCopy[],
  signerOf: (log: ReplicaId) => ReplicaId,
): ReadonlyMap<ReplicaId, number> {
  const revokedSigners = new Set<ReplicaId>();
  const pending = new Set(
    revoked.flatMap(({ member, proof, replicas }) => {
      const isTheirs = (signer: ReplicaId): boolean => memberByReplica.get(signer) === member;
      const signers = replicas.map(({ replica }) => replica).filter(isTheirs);
      for (const signer of signers) revokedSigners.add(signer);
      return copies
        .filter((copy) => equalBytes(statementOf(copy.proof), statementOf(proof)))
        .map(({ id, cut }) => ({ carrier: signerOf(id.replica), seq: id.seq, cut, signers }))
        .filter(({ carrier }) => isTheirs(carrier) && !signers.includes(carrier));
    }),
  );
  const cuts = new Map<ReplicaId, number>();
  for (;;) {
    // A revocation published by a revoked device counts only as far as its other entries do.
    const kept = [...pending].filter(
      ({ carrier, seq }) => !revokedSigners.has(carrier) || seq <= (cuts.get(carrier) ?? 0),
    );
    const trusted =
      kept.length > 0 ? kept : [...pending].filter(({ carrier }) => !cuts.has(carrier));
    if (trusted.length === 0) return cuts;
    for (const copy of trusted) {
      pending.delete(copy);
      for (const signer of copy.signers) {
        const named = copy.cut.filter(({ replica }) => signerOf(replica) === signer);
        cuts.set(signer, Math.max(cuts.get(signer) ?? 0, ...named.map(({ seq }) => seq)));
      }
    }
  }
}
