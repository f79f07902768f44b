/**
 * Decides when a space's keys may be written to the personal space. An entry is never encrypted
 * again, so a device that has missed a revocation would leave them readable by the revoked device.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import { hashOf, shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import type { LeaderStatus } from "../core/status.ts";
import { isPersonalSafe, loggedEpochs, ownRevoked } from "./personal-keys.ts";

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
  // A relay admits only the current personal keys. Until somebody is there, nothing can be sent anyway.
  const isNeededNow = (link?.peers.direct.length ?? 0) > 0 || record.left === "putting away";
  if (link?.network.kind !== "connected" && !isNeededNow) return false;
  // Rotated keys can arrive before the revocation that caused them.
  const core = cores.find((each) => each.tag === tag);
  const { certificates } = shownKeys(record);
  if (isUpdate && core !== undefined && certificates.length > 1) {
    const newest = hashOf(core.device.suite, certificates.at(-1));
    if ((await loggedEpochs(core)).get(newest) === undefined) return false;
  }
  const knowsAll = cores
    .flatMap(ownRevoked)
    .every(({ member, device }) => isRevokedDevice(personal.membership.get(), member, device));
  return knowsAll && isPersonalSafe(personal);
}
