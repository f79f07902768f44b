/** Notices that a device has missed so many key rotations that a snapshot may be the smaller download. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import type { Absence } from "@skein/shared/device/snapshot/absence.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { knownCertificate, shownKeys } from "../core/key-record.ts";

/** The size of an editor's grant. */
const grantBytes = 162;
/** Replaying fewer costs little. */
const rotationsMin = 8;

/** Reports new keys before they are presented to the relay. Returns a function that stops it. */
export function watchAbsence(
  core: SpaceCore,
  { retireBytes = Infinity }: SnapshotPolicy,
  onAbsence: (absence: Omit<Absence, "needsEntries">) => void,
): () => void {
  /** The last certificate with which the relay accepted this device. A new invite resets `entered`. */
  let accepted: Uint8Array | undefined;
  const numberOf = (bytes: Uint8Array): number => knownCertificate(core.device.suite, bytes).n;
  const check = (): void => {
    const record = core.record.get();
    accepted = record.certificates[(record.entered ?? 0) - 1] ?? accepted;
    const shown = shownKeys(record).certificates.at(-1);
    if (accepted === undefined || shown === undefined) return;
    const rotations = numberOf(shown) - numberOf(accepted);
    if (rotations < rotationsMin || record.seeds.role === "owner") return;
    const membership = core.membership.get();
    const rotationBytes = grantBytes * staying(membership).length;
    const owners = [...membership.members.values()].flatMap(({ id, role, hasLeft }) =>
      role === "owner" && !hasLeft ? [id] : [],
    );
    if (rotations * rotationBytes < retireBytes) return;
    const certificate = lastWithdrawal(shownKeys(record).certificates, numberOf(accepted));
    onAbsence({ rotations, rotationBytes, owners: new Set(owners), certificate });
  };
  check();
  return core.record.subscribe(check);
}

/**
 * The newest certificate above number `after` by which someone may have lost the admin key. That
 * takes two certificates with one content key, which a gap in the chain could hide.
 */
const lastWithdrawal = (chain: readonly Uint8Array[], after: number): Uint8Array | undefined =>
  chain.findLast((bytes, at) => {
    const [own, parent] = [
      parseAccessCertificate(bytes),
      parseAccessCertificate(chain[at - 1] ?? bytes),
    ];
    if (isMalformed(own) || isMalformed(parent)) return true;
    return own.n > after && (own.n > parent.n + 1 || equalBytes(own.salt, parent.salt));
  });
