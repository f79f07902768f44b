/**
 * Decides when a space's keys may be written to the personal space, where the user's devices share
 * a list of their spaces. An entry is never encrypted again, so a device that has missed a
 * revocation would leave the keys readable by the revoked device.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import type { Epoch } from "@skein/shared/space/epochs.ts";
import { hashOf, shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import type { LeaderStatus } from "../core/status.ts";
import { isPersonalSafe } from "./personal-safety.ts";
import { loggedEpochs, ownRevoked } from "./personal-keys.ts";

export interface Listing {
  readonly personal: SpaceCore;
  readonly cores: readonly SpaceCore[];
  readonly status: LeaderStatus;
  readonly tag: SpaceTag;
  readonly record: SpaceRecord;
  /** The list has earlier keys of this space. */
  readonly isUpdate: boolean;
}

export async function mayListKeys(listing: Listing): Promise<boolean> {
  const { personal, cores, status, tag, record, isUpdate } = listing;
  const link = status.spaces.get(personal.tag);
  // A relay admits only the current personal keys, so a connection confirms them. Without one,
  // wait, unless a peer is connected or the space is being removed from this device ("putting
  // away").
  const isNeededNow = (link?.peers.direct.length ?? 0) > 0 || record.left === "putting away";
  if (link?.network.kind !== "connected" && !isNeededNow) return false;
  // Rotated keys can arrive before the revocation that caused them.
  const { certificates } = shownKeys(record);
  if (isUpdate && certificates.length > 1) {
    const core = cores.find((each) => each.tag === tag);
    // An empty member list means that the space is still loading.
    if (core?.membership.get().members.size && !core.mayHaveLogged(certificates.at(-1)))
      return false;
    const { device } = personal;
    const documents = { membership: knownDocument(device.suite, tag, "membership") };
    const epochs = await loggedEpochs({ device, tag, documents });
    const epoch = epochs.get(hashOf(device.suite, certificates.at(-1)));
    if (epoch === undefined || isDeniedToReader(personal, epoch)) return false;
  }
  const knowsAll = cores
    .flatMap(ownRevoked)
    .every(({ member, device }) => isRevokedDevice(personal.membership.get(), member, device));
  return knowsAll && isPersonalSafe(personal);
}

/** Whether the rotation left out a revoked device that still reads the personal space. */
function isDeniedToReader(personal: SpaceCore, { denials = [], held }: Epoch): boolean {
  const readers = personal.membership.get().members.get(personal.me)?.replicas ?? [];
  return denials.some(
    ({ device, reason }) =>
      reason !== "outdated" && !held.has(device) && readers.some((each) => each.device === device),
  );
}
