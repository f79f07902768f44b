/**
 * Decides when revoked (lost or stolen) devices require a key rotation, and which devices are
 * denied the new keys. An "older" device runs an app version without revocation, and may pass keys
 * on to a revoked one.
 */
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import { denialsIn, devicesToDeny, protectionFrom } from "@skein/shared/space/denials.ts";
import type { Denial } from "@skein/shared/space/epoch-operation.ts";
import { type Epoch, staying } from "@skein/shared/space/epochs.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import type { Recipient } from "@skein/shared/space/rotation.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import { outdatedDevices } from "../core/features.ts";
import type { EngineCore } from "../core/engine-core.ts";

interface RevocationPlan {
  readonly needsRotation: boolean;
  /** The devices that the next rotation records as deliberately left out. */
  readonly denials: readonly Denial[];
  /** Members with an older device that still gets keys. */
  readonly outdated: readonly MemberId[];
  /** Older devices that get no keys until they update. */
  readonly excluded: ReadonlyMap<DeviceId, MemberId>;
}

const noPlan: RevocationPlan = {
  needsRotation: false,
  denials: [],
  outdated: [],
  excluded: new Map(),
};

/**
 * @param epoch the newest key rotation.
 * @param excludes members whose older devices are excluded from now on.
 */
export function revocationPlan(
  core: EngineCore,
  membership: Membership,
  epoch: Epoch | undefined,
  excludes: readonly MemberId[] = [],
): RevocationPlan {
  const revoked = devicesToDeny(membership);
  // The user's personal space is rotated only with their recovery seed.
  if (revoked.length === 0 || core.record.get().kind === "personal") return noPlan;
  const before = denialsIn(membership, epoch);
  const wasExcluded = (device: DeviceId): boolean =>
    epoch?.held.has(device) === false &&
    before.some((each) => each.device === device && each.reason === "outdated");
  const { excluded = [], included = [] } = Object.groupBy(
    olderDevices(core, membership),
    ({ member, device }) =>
      excludes.includes(member) || wasExcluded(device) ? "excluded" : "included",
  );
  const isEnough = {
    none: false,
    // An older owner grants every new key to the revoked device, so rotating again would never end.
    leaked: included.some(({ member }) => membership.members.get(member)?.role === "owner"),
    provisional: included.length > 0,
    final: true,
  };
  const reason = included.length > 0 ? "provisional" : "revoked";
  return {
    needsRotation:
      excluded.some(({ device }) => !wasExcluded(device)) ||
      revoked.some((each) => !isEnough[protectionFrom(membership, epoch, each)]),
    denials: [
      ...revoked.map(({ device }): Denial => ({ device, reason })),
      ...excluded.map(({ device }): Denial => ({ device, reason: "outdated" })),
    ],
    outdated: [...new Set(included.map(({ member }) => member))],
    excluded: new Map(excluded.map(({ device, member }) => [device, member])),
  };
}

/** In a conversation this includes devices that have yet to join, because they are handed its keys. */
export function olderDevices(
  core: EngineCore,
  membership: Membership,
): ReturnType<typeof outdatedDevices> {
  const { members } = membership;
  const outer = core.outer?.();
  const invited = (outer ? outdatedDevices(outer, "revocation") : []).filter(
    ({ member, device }) => {
      const { hasLeft = true, replicas = [] } = members.get(member) ?? {};
      const hasJoined = replicas.some((each) => each.device === device);
      return !hasLeft && !hasJoined && !isRevokedDevice(membership, member, device);
    },
  );
  return [...outdatedDevices(core, "revocation", members.values()), ...invited];
}

/** A member who is left without a device gets a grant that their recovery words open. */
export function recipientsOf(membership: Membership, { excluded }: RevocationPlan): Recipient[] {
  const deviceless = [...membership.members.values()].flatMap(
    ({ id, keys, role, hasLeft, replicas }) =>
      hasLeft || keys === undefined || replicas.some(({ device }) => !excluded.has(device))
        ? []
        : [{ device: id as string as DeviceId, agreement: keys.agreement, role }],
  );
  return [...staying(membership).filter(({ device }) => !excluded.has(device)), ...deviceless];
}

/**
 * Whether keys went to someone whom a revoked device admitted, before that admission became void.
 * Meaningful only on a device that is caught up.
 */
export function hasVoidRecipient(membership: Membership, epoch: Epoch | undefined): boolean {
  const { members, strangers, revoked = [] } = membership;
  if (epoch === undefined || revoked.length === 0 || strangers.size === 0) return false;
  const devices = [...[...members.values()].flatMap(({ replicas }) => replicas), ...revoked];
  const known = new Set<string>([...members.keys(), ...devices.map(({ device }) => device)]);
  return [...epoch.held.keys()].some((recipient) => !known.has(recipient));
}
