/**
 * Uses an invite for a space that this device already has, because its user was removed or it has
 * missed new keys. The device keeps its copy and its log.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { knownCertificate, withKeysOfRelay } from "../core/key-record.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { InviteRefusal } from "../api/invites.ts";
import { offerCertificates } from "../core/chain-upload.ts";

const pollMs = 50;
/** By then a connected device has fetched new keys, or shows that the relay refuses it. */
const refusedWithinMs = 10_000;
/** After this time the join continues in the background. */
const joinMsMax = 30_000;

/**
 * Returns the reason if the invite does not let this device in.
 * @param personal the space with the user's settings, which knows whether this device is revoked.
 */
export async function rejoin(
  core: SpaceCore,
  invited: Omit<SpaceRecord, "replica">,
  personal: SpaceCore | undefined,
): Promise<InviteRefusal["reason"] | undefined> {
  const { scheduler } = core.device;
  const { certificates, admission, relays } = invited;
  const isRemoved = (): boolean => core.record.get().removed !== undefined;
  const hasKeys = (): boolean => indexIn(core.record.get(), certificates.at(-1)) >= 0;
  // Anyone who ever had the space can forge a link to it, so working keys are never replaced.
  const isOwnRelay = core.record.get().relays.some((each) => each === relays[0]);
  const isOut = (): boolean => isRemoved() || (isOwnRelay && !core.catchUp.isOnline);
  await core.ready;
  const isDecided = await scheduler.poll(pollMs, () => hasKeys() || isOut(), refusedWithinMs);
  if (!isDecided || hasKeys() || admission.kind !== "joiner")
    return isRemoved() ? "removed" : undefined;
  if (
    personal?.record.get().removed !== undefined ||
    isRevokedLog(core.membership.get(), core.replica)
  )
    return "removed";
  const isGenuine = await isGenuineChain(core, certificates);
  if (isGenuine !== true) return isGenuine === false ? "unknown or revoked" : "relay unreachable";

  await core.changeRecord((record) => ({
    // An invite has the first and the newest certificates. Those in between stay if they connect.
    ...withKeysOfRelay(record, Math.max(0, indexIn(record, certificates[1]) - 1), {
      ...invited,
      certificates: certificates.slice(1),
    }),
    entered: undefined,
    admission: { ...admission, isAgain: true },
    links: record.links.map((link) => ({ ...link, underKeys: 0 })),
  }));
  const isWritten = (): boolean => !("isAgain" in core.record.get().admission);
  await scheduler.poll(pollMs, () => isRemoved() || isWritten(), joinMsMax);
  return isRemoved() ? "removed" : undefined;
}

/**
 * Whether the invite's certificates continue this device's, or else the space's own relay confirms
 * them. Undefined if the relay is unavailable.
 */
async function isGenuineChain(
  core: SpaceCore,
  certificates: readonly Uint8Array[],
): Promise<boolean | undefined> {
  const {
    certificates: own,
    relays: [relay],
  } = core.record.get();
  const numberOf = (bytes: Uint8Array | undefined): number =>
    knownCertificate(core.device.suite, bytes).n;
  const at = indexIn({ certificates }, own.at(-1));
  if (at >= 0 && numberOf(certificates[at + 1]) === numberOf(own.at(-1)) + 1) return true;
  const newest = certificates.at(-1);
  return relay && newest && offerCertificates(core, relay, newest);
}

const indexIn = (
  { certificates }: Pick<SpaceRecord, "certificates">,
  wanted: Uint8Array | undefined,
): number => certificates.findIndex((each) => wanted !== undefined && equalBytes(each, wanted));
