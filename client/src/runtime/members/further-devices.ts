/**
 * Members who have more devices than when this device last looked. A member's keys never change, so this is all that
 * others see of somebody who has taken them. Devices are counted and not dated: whoever adds one chooses its time.
 */
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import type { FurtherDevice } from "../api/members.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

export const furtherDevices = (core: SpaceCore): Observable<readonly FurtherDevice[]> =>
  derived(
    [core.membership, core.record, core.registersVersion],
    ({ members }, { knownDevices: known }) => {
      if (known?.by !== core.replica) return [];
      return [...members.values()].flatMap((member) => {
        const { id, hasLeft, replicas } = member;
        if (hasLeft || replicas.length + revokedCount(core, id) < 2) return [];
        const isMe = id === core.me;
        const devices = devicesOf(member);
        const isMore = isMe
          ? devices.some((device) => !known.own.includes(device))
          : devices.length + revokedCount(core, id) > (known.counts[id] ?? 1);
        return isMore ? [{ id, name: core.nameOf(id), isMe }] : [];
      });
    },
    sameValue,
  );

/**
 * Those that there are now are nothing new any more.
 * @param coming this person's own, which follow them into every space.
 */
export function knowDevices(core: SpaceCore, coming: readonly DeviceId[] = []): Promise<void> {
  const { members } = core.membership.get();
  const counts: Record<MemberId, number> = {};
  for (const member of members.values()) {
    const length = devicesOf(member).length + revokedCount(core, member.id);
    if (length > 1) counts[member.id] = length;
  }
  return core.changeRecord((record) => {
    const own = [
      ...(record.knownDevices?.own ?? []),
      ...coming,
      ...devicesOf(members.get(core.me)),
    ];
    return { ...record, knownDevices: { by: core.replica, counts, own: [...new Set(own)] } };
  });
}

/** A device begins with those that there are when it has come in. In conversations they come one by one. */
export class FirstDevices {
  readonly #core: SpaceCore;
  readonly #personal: () => SpaceCore | undefined;
  readonly #hasReadAll: () => boolean;
  #isWriting = false;

  constructor(core: SpaceCore, personal: () => SpaceCore | undefined, hasReadAll: () => boolean) {
    this.#core = core;
    this.#personal = personal;
    this.#hasReadAll = hasReadAll;
  }

  look(): void {
    const core = this.#core;
    const { kind, knownDevices, admission } = core.record.get();
    if (kind !== "shared" || knownDevices?.by === core.replica || this.#isWriting) return;
    const meIn = (space: SpaceCore | undefined) => space?.membership.get().members.get(core.me);
    if (meIn(core)?.replicas.some(({ replica }) => replica === core.replica) !== true) return;
    // One that is linked or restored says who it is before it has read anything.
    if (admission.kind === "named" && !this.#hasReadAll()) return;
    this.#isWriting = true;
    knowDevices(core, devicesOf(meIn(this.#personal())))
      // The next look tries again.
      .catch(() => {})
      .finally(() => (this.#isWriting = false));
  }
}

/** One that has put the space away and opened it again has two replicas. */
const devicesOf = (member: Member | undefined): readonly DeviceId[] => [
  ...new Set(member?.replicas.map(({ device }) => device)),
];

/** They stay in the count, or a device that replaces one would go unannounced. */
const revokedCount = ({ membership }: SpaceCore, id: MemberId): number =>
  (membership.get().revoked ?? []).filter(
    ({ member, replicas }) => member === id && replicas.length > 0,
  ).length;

export const hasRevokedDevices = ({ membership }: SpaceCore): Observable<boolean> =>
  derived([membership], ({ revoked = [] }) => revoked.length > 0);
