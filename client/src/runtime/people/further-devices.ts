/**
 * Lists the members with a new device: one that this device has not acknowledged, and that is
 * neither revoked nor signed out. A member's keys never change, so a new device is the only visible
 * sign that they were stolen.
 */
import type { DeviceId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { decodePreferences } from "../../model/settings/decode-push-preferences.ts";
import type { FurtherDevice } from "../../engine/api/members.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { devicesOf, everyDeviceOf } from "../../engine/members/known-devices.ts";

export const furtherDevices = (core: SpaceCore): Observable<readonly FurtherDevice[]> =>
  derived(
    [core.membership, core.record, core.registersVersion],
    ({ members }, { knownDevices: known }) => {
      if (known?.by !== core.replica) return [];
      return [...members.values()].flatMap((member) => {
        const { id, hasLeft } = member;
        const all = everyDeviceOf(core, member);
        if (hasLeft || all.length < 2) return [];
        const isMe = id === core.me;
        const old = isMe ? known.own : (known.others?.[id] ?? all.slice(0, known.counts[id] ?? 1));
        const isMore = devicesOf(member).some(
          (device) => !old.includes(device) && !isSignedOut(core, member, device),
        );
        return isMore ? [{ id, name: core.nameOf(id), isMe }] : [];
      });
    },
    sameValue,
  );

/**
 * Whether the member's other devices report the device as signed out, in their `push` registers.
 */
const isSignedOut = ({ board }: SpaceCore, { replicas }: Member, device: DeviceId): boolean =>
  replicas.some((other) => {
    const register = other.device === device ? undefined : board.pushes.get(other.replica);
    return register && decodePreferences(register.plain)?.signedOut.includes(device);
  });
