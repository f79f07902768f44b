/** Decides from a space's members and the user's settings who is in a call, and whether it rings. */
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { isRevokedDevice, isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { CallPolicy } from "../../model/calls/call-session.ts";
import { quietKey } from "../../model/settings/notify-settings.ts";
import { isQuietIn } from "../../model/settings/push-preferences.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { replicasWithTrait } from "../../engine/core/features.ts";
import type { Engine } from "../../engine/engine.ts";

/** Guest copies and private notes have no calls. */
export function hasCalls(space: Space, channel: DocumentId): boolean {
  const { kind } = space.description.get();
  const isListed = space.chat.channels.get().some(({ id }) => id === channel);
  return isListed && (kind === "workspace" || kind === "conversation");
}

export function callPolicy({ held }: Engine, space: Space, channel: DocumentId): CallPolicy {
  const { core } = space;
  return {
    me: core.me,
    isDirect: core.record.get().kind === "direct",
    invited: () => space.description.get().others.map(({ id }) => id),
    isMember: (replica) => isCurrentDevice(core, replica),
    isBlocked: (member) => core.rules.isBlocked(member),
    mayRing() {
      const { notify } = space.chat.channels.get().find(({ id }) => id === channel) ?? {};
      const isMuted = notify === "none" || notify === "left";
      if (isMuted || space.conversation.get() === undefined) return false;
      const quiet = held.personal.get()?.get(quietKey).get() ?? "";
      const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
      return !isQuietIn(quiet, timeZone, core.device.env.clock.now());
    },
  };
}

/** A conversation learns of a removal or revocation later than its space, so both count. */
function isCurrentDevice(core: SpaceCore, replica: ReplicaId): boolean {
  const membership = core.membership.get();
  const id = core.memberOf(replica);
  const member = id && membership.members.get(id);
  if (!member || member.hasLeft || isRevokedLog(membership, replica)) return false;
  const outer = core.outer?.()?.membership.get();
  if (outer === undefined) return true;
  const device = member.replicas.find((each) => each.replica === replica)?.device;
  const isRevoked = device !== undefined && isRevokedDevice(outer, member.id, device);
  return !isRevoked && outer.members.get(member.id)?.hasLeft !== true;
}

/** Whether this device has lost its place in the space. */
export const isExcluded = (core: SpaceCore): boolean =>
  [core, core.outer?.() ?? core].some(
    (each) =>
      each.isClosed ||
      each.hasLeft ||
      each.record.get().removed !== undefined ||
      isRevokedLog(each.membership.get(), each.replica),
  );

/** A member who has not opened a new conversation has devices only in its space. */
export function supportsCalls(core: SpaceCore, member: MemberId): boolean {
  return replicasWithTrait(core, member, "calls").length > 0;
}
