/** Splits more undelivered certificates than one rotation command holds. */
import type { OwnerSeeds } from "@skein/shared/crypto/access-keys.ts";
import { rotationCertificatesMax } from "@skein/shared/protocol/rotation.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { decryptGrants } from "@skein/shared/space/rotation.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { hashOf } from "../core/key-record.ts";
import type { SpaceRecord } from "../core/space-records.ts";

interface DeliveryStep {
  /** The chain as far as the next command takes the relay. */
  readonly certificates: readonly Uint8Array[];
  readonly seeds: OwnerSeeds;
}

/**
 * A command is signed with its last certificate's admin key. The record has only the newest, so an
 * earlier one comes from this device's grant in the log. Undefined if there is none.
 */
export async function nextDeliveryStep(
  core: SpaceCore,
  { certificates, contentKeys, undelivered = 0 }: SpaceRecord,
  epochs: Epochs,
): Promise<DeliveryStep | undefined> {
  const { suite } = core.device;
  const { device, deviceId } = core.identity();
  const [firstKey = new Uint8Array()] = contentKeys;
  const own = { device: deviceId, agreement: device.agreement, firstKey };
  const delivered = certificates.length - undelivered;
  for (let count = delivered + rotationCertificatesMax; count > delivered; count--) {
    const epoch = epochs.get(hashOf(suite, certificates[count - 1]));
    const grant =
      epoch && (await decryptGrants(suite, core.tag, own, epoch.certificate, epoch.grants));
    if (typeof grant === "object" && grant.seeds.role === "owner")
      return { certificates: certificates.slice(0, count), seeds: grant.seeds };
  }
  return undefined;
}
