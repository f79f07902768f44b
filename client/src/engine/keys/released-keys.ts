/**
 * Decides which withheld content keys a member gets anyway. Keys from unapplied log entries are
 * withheld from a member whom those entries remove, because the removal may still take effect
 * (core/keys-aside.ts). But membership is computed from every entry that a device can decrypt,
 * applied or not, so a member who stays needs each key that is required to read a membership entry.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { hashOf, shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

/**
 * The withheld keys that `member` gets anyway. Call it only for a current member, on a device that is fully synced.
 */
export function releasedKeys(
  core: SpaceCore,
  epochs: Epochs,
  member: MemberId,
  withheld: readonly Uint8Array[],
): readonly Uint8Array[] {
  const { suite } = core.device;
  const needed = withheld.filter((key) => core.handed.leadsToMembership(epochIdOf(suite, key)));
  if (needed.length === 0) return [];

  const { owners, memberByReplica, actEntries } = core.membership.get();
  const rotations = core.handed.said.filter(
    ({ log, certificate }) =>
      owners.some((id) => id === memberByReplica.get(log)) &&
      !epochs.get(hashOf(suite, certificate)),
  );
  // A removal that is still being verified, or is dated too far ahead, has not been rejected.
  const isUndecided = rotations.some(
    ({ log, seq, removes }) =>
      removes === member && !actEntries.some((act) => act.replica === log && act.seq === seq),
  );
  // The relay could still adopt such a rotation, and the log would not list this member as a holder.
  const record = core.record.get();
  const current = record.certificates
    .slice(shownKeys(record).certificates.length - 1)
    .map((certificate) => hashOf(suite, certificate));
  const mayBecomeCurrent = rotations.some(({ previous }) => current.includes(toHex(previous)));
  return isUndecided || mayBecomeCurrent ? [] : needed;
}
