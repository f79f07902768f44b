/**
 * Finds the devices that can get push notifications for a space, from the preferences that each
 * publishes in its `push` register.
 */
import type { DeviceId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { isRevokedDevice } from "@skein/shared/space/membership-revocation.ts";
import type { PushPreferences, PushTarget } from "../../model/settings/push-preferences.ts";
import { decodePreferences } from "../../model/settings/decode-push-preferences.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface Recipient extends Pick<
  PushPreferences,
  "muted" | "mentionsOnly" | "quiet" | "filter"
> {
  readonly member: MemberId;
  /** The device's replica in the space or conversation; undefined until it has opened a new conversation. */
  readonly replica: ReplicaId | undefined;
  readonly target: PushTarget;
}

/** Conversations use the subscriptions of their space, so that their first message can be pushed. */
export const subscribedSpaceOf = (core: SpaceCore): SpaceCore => core.outer?.() ?? core;

/** The preferences that a current member's devices have published, newest first. */
export function preferencesOf(
  core: SpaceCore,
  member: MemberId,
): (PushPreferences & { readonly device: DeviceId })[] {
  const { replicas = [], hasLeft = true } = core.membership.get().members.get(member) ?? {};
  return (hasLeft ? [] : replicas)
    .flatMap(({ replica, device }) => {
      const register = core.board.pushes.get(replica);
      const preferences = register && decodePreferences(register.plain);
      return preferences === undefined ? [] : [{ ...preferences, device }];
    })
    .sort((a, b) => b.version - a.version);
}

export function recipientsIn(core: SpaceCore): Recipient[] {
  const space = subscribedSpaceOf(core);
  if (space.board.pushes.size === 0) return [];
  return [...core.membership.get().members.values()].flatMap(
    ({ id: member, hasLeft, replicas }) => {
      const published = hasLeft || member === core.me ? [] : preferencesOf(space, member);
      const [newest] = published;
      if (newest === undefined) return [];
      const { muted = [], mentionsOnly = [] } =
        (space === core ? newest : preferencesOf(core, member)[0]) ?? {};
      return published.flatMap(({ device, target }) => {
        if (target === undefined || newest.signedOut.includes(device)) return [];
        if (isRevokedDevice(core.membership.get(), member, device)) return [];
        const own = replicas.flatMap((each) => (each.device === device ? each.replica : []));
        // A replica that only carries a join (joining-again.ts) publishes nothing.
        const replica =
          own.findLast((each) => core.board.profile(each) !== undefined) ?? own.at(-1);
        return [
          {
            member,
            replica,
            target,
            muted,
            mentionsOnly,
            quiet: newest.quiet,
            filter: newest.filter,
          },
        ];
      });
    },
  );
}
