/**
 * Collects content keys granted to this device in log entries that are decrypted but not applied,
 * and may never be. These come from an owner whose removal or demotion may itself turn out to be
 * invalid. The keys decrypt the rest of that log, which every device needs to decide whether it is.
 * They are not used for writing. An epoch is one generation of the content key.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { EpochGrant } from "@skein/shared/crypto/epoch-grant.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { DeviceId, DocumentId, EpochId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Plain } from "@skein/shared/log/plain.ts";
import {
  decodeEpoch,
  type EpochOperation,
  roleOfGrant,
} from "@skein/shared/space/epoch-operation.ts";
import { membershipKinds, understandMembership } from "@skein/shared/space/membership-operation.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";

/**
 * The limit per log, at a few hundred bytes each. It exceeds the rotations that an owner makes
 * while one tab leads.
 */
const handedMax = 1_024;

/** A key rotation announced in an entry, whether or not the entry is valid. */
export interface AnnouncedRotation {
  readonly log: ReplicaId;
  readonly seq: number;
  readonly certificate: Uint8Array;
  /** Hash of the certificate that the entry's rotation starts from. */
  readonly previous: Uint8Array;
  /** The member that the same entry removes. */
  readonly removes: MemberId | undefined;
}

export class HandedKeys {
  /** Grants that are not decrypted yet, by operation id. */
  readonly #handed = new Map<string, EpochOperation>();
  readonly #opened: Uint8Array[] = [];
  readonly #counts = new Map<ReplicaId, number>();
  /** By log and seq. Only the newest of each log are kept, since older ones are applied by then. */
  readonly #announced = new Map<ReplicaId, Map<number, AnnouncedRotation>>();
  /** By epoch and log, the first entry encrypted with that key. */
  readonly #firstSeqs = new Map<EpochId, Map<ReplicaId, number>>();
  /** By log, the last membership entry. */
  readonly #membershipSeqs = new Map<ReplicaId, number>();

  /**
   * All announced rotations, including those without a grant for this device. Others may supply
   * those keys.
   */
  get said(): readonly AnnouncedRotation[] {
    return [...this.#announced.values()].flatMap((bySeq) => [...bySeq.values()]);
  }

  /** Whether a membership entry is unreadable without that key. Logs are decrypted in order. */
  leadsToMembership(epoch: EpochId): boolean {
    return [...(this.#firstSeqs.get(epoch) ?? [])].some(
      ([log, seq]) => seq <= (this.#membershipSeqs.get(log) ?? 0),
    );
  }

  /**
   * Records the rotations in newly decrypted entries. `membership` is the document that contains
   * them.
   */
  hear(
    entries: readonly Pick<DecryptedEntry, "replica" | "seq" | "epoch" | "plain">[],
    membership: DocumentId,
    device: DeviceId,
  ): void {
    for (const { replica, seq, epoch: used, plain } of entries) {
      // An entry that does not decrypt can name any epoch.
      if (used !== undefined && plain !== undefined) this.#noteUse(used, replica, seq);
      if (plain?.document !== membership) continue;
      this.#membershipSeqs.set(replica, Math.max(seq, this.#membershipSeqs.get(replica) ?? 0));
      let previous: Uint8Array | undefined;
      for (const [index, { kind, payload }] of plain.operations.entries()) {
        const epoch = kind === membershipKinds.epoch ? decodeEpoch(payload) : undefined;
        if (epoch === undefined || isMalformed(epoch)) continue;
        const parsed = parseAccessCertificate(epoch.certificate);
        if (isMalformed(parsed)) continue;
        previous ??= parsed.previous.slice();
        const certificate = epoch.certificate.slice();
        this.#note(seq, { log: replica, seq, certificate, previous, removes: removedIn(plain) });
        const grants = epoch.grants
          .filter((grant) => grant.recipient === device && roleOfGrant(grant) !== undefined)
          .slice(0, 1);
        const count = this.#counts.get(replica) ?? 0;
        // The limit is per log, so one author cannot crowd out the others.
        if (grants.length === 0 || count === handedMax) continue;
        this.#counts.set(replica, count + 1);
        this.#handed.set(`${replica}:${seq}:${index}`, { ...epoch, grants });
      }
    }
  }

  #noteUse(epoch: EpochId, log: ReplicaId, seq: number): void {
    const byLog = this.#firstSeqs.get(epoch) ?? new Map<ReplicaId, number>();
    if (seq <= (byLog.get(log) ?? seq)) this.#firstSeqs.set(epoch, byLog.set(log, seq));
  }

  #note(seq: number, said: AnnouncedRotation): void {
    const bySeq = this.#announced.get(said.log) ?? new Map<number, AnnouncedRotation>();
    this.#announced.set(said.log, bySeq.set(seq, said));
    const [oldest = seq] = bySeq.keys();
    if (bySeq.size > handedMax) bySeq.delete(oldest);
  }

  /**
   * Decrypts the grants, and returns the keys that match their certificates.
   * @param decryptGrants is passed in because only the leader tab loads the rotation code.
   */
  async open(
    decryptGrants: (handed: EpochOperation) => Promise<EpochGrant | string>,
  ): Promise<readonly Uint8Array[]> {
    for (const [name, handed] of this.#handed) {
      this.#handed.delete(name);
      const opened = await decryptGrants(handed);
      if (typeof opened !== "string") this.#opened.push(opened.contentKey);
    }
    return this.#opened;
  }
}

/** A removal is always the first operation in its entry (key-change.ts). */
function removedIn({ operations: [first] }: Plain): MemberId | undefined {
  const membershipOperation =
    first?.kind === membershipKinds.remove ? understandMembership(first) : undefined;
  return membershipOperation?.kind === "known" && membershipOperation.op.kind === "remove"
    ? membershipOperation.op.member
    : undefined;
}
