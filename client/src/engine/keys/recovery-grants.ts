/**
 * Copies of rotated keys that recovery words can open, for members who lose every device before
 * one of them has fetched the keys. They go to the relay only, under the member's id.
 */
import { numberOfRole } from "@skein/shared/crypto/access-keys.ts";
import { memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import type { Epoch } from "@skein/shared/space/epochs.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import type { OwnKeys, Recipient } from "@skein/shared/space/rotation.ts";
import type { SpaceCore } from "../core/space-core.ts";

const recipientId = (member: MemberId): DeviceId => member as string as DeviceId;

/** Only members whose device got the same keys, so that the log still shows everyone who has them. */
export const recoveryRecipients = (
  { members }: Pick<Membership, "members">,
  { held }: Pick<Epoch, "held">,
): Recipient[] =>
  [...members.values()].flatMap(({ id, keys, role, hasLeft, replicas }) => {
    const isGranted = replicas.some(({ device }) => {
      const granted = held.get(device);
      return granted !== undefined && numberOfRole[granted] >= numberOfRole[role];
    });
    if (hasLeft || !isGranted || keys === undefined) return [];
    return [{ device: recipientId(id), agreement: keys.agreement, role }];
  });

/** Undefined on a device that does not store the recovery words. */
export async function recoveryKeys(
  core: SpaceCore,
  firstKey: Uint8Array,
): Promise<OwnKeys | undefined> {
  const { seed, memberId } = core.identity();
  if (seed === undefined) return undefined;
  const { agreement } = await memberOfSeed(core.device.suite, seed);
  return { device: recipientId(memberId), agreement, firstKey };
}
