/** Builds the notification preferences that this device publishes to a space's other members. */
import { levelOf, quietKey } from "../../model/settings/notify-settings.ts";
import type { PushPreferences } from "../../model/settings/push-preferences.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { outKey } from "../../engine/api/devices.ts";
import { goneKey, isSignedOut } from "../../engine/devices/signed-out.ts";
import { blockFilter } from "../../model/settings/block-filter.ts";
import { blockKey } from "../../engine/api/blocking.ts";

/** The limit per channel list, so that both lists fit in a register. */
const channelsMax = 1_500;

/** The parts of the user's personal settings that push senders in this space need. */
export function ownPreferences(
  core: SpaceCore,
  settings: PersonalSettings,
  written: readonly string[],
): PushPreferences {
  const all = settings.all.get();
  const prefix = `notify/${core.tag}/`;
  const levels = written.filter((key) => key.startsWith(prefix));
  const channelsAt = (...wanted: readonly string[]): string[] =>
    levels
      .filter((key) => wanted.includes(levelOf(all.get(key))))
      .map((key) => key.slice(prefix.length))
      .sort()
      .slice(0, channelsMax);
  const devices =
    core.membership
      .get()
      .members.get(core.me)
      ?.replicas.map(({ device }) => device) ?? [];
  const members =
    core.record.get().within === undefined ? [...core.membership.get().members.keys()] : [];
  const blocked = members.filter((member) => core.rules.isBlocked(member)).reverse();
  // Their settings still count, so that a revocation never lowers the version.
  const revoked = (core.membership.get().revoked ?? []).flatMap(({ member, device }) =>
    member === core.me ? [device] : [],
  );
  const keys = [
    quietKey,
    ...members.map(blockKey),
    ...levels,
    ...[...devices, ...revoked].flatMap((device) => [outKey(device), goneKey(device)]),
  ];
  return {
    // A device that has seen more changes computes a higher sum.
    version: keys.reduce((sum, key) => sum + (settings.written(key)?.lamport ?? 0), 0),
    muted: channelsAt("none", "left"),
    mentionsOnly: channelsAt("mentions"),
    ...(members.length > 0 && {
      filter: blockFilter(core.device.privacy.blockSecret + core.tag, blocked),
    }),
    quiet: all.get(quietKey) ?? "",
    signedOut: devices.filter((device) => isSignedOut(all, device)),
  };
}

/**
 * The preferences of a user without push. They list only the signed-out devices, so that others
 * stop showing the new-device notice for them.
 */
export function signOutsOnly(
  core: SpaceCore,
  settings: PersonalSettings,
): PushPreferences | undefined {
  if (core.record.get().within !== undefined) return undefined;
  const { signedOut } = ownPreferences(core, settings, []);
  if (signedOut.length === 0) return undefined;
  return { version: 0, muted: [], mentionsOnly: [], quiet: "", signedOut };
}

/** The blocked members, and their replicas for pushes that do not name a member. */
export const blockedIds = (core: SpaceCore): string[] =>
  [...core.membership.get().memberByReplica]
    .filter(([, member]) => core.rules.isBlocked(member))
    .flat();
