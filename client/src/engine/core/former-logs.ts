/** Finds the logs that have left a workspace with their members. */
import { registerPace } from "@skein/shared/device/register-pace.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";
import { kindOf } from "./space-kind.ts";

/** In a small space former members cost little, and their receipts may be a message's only ones. */
export const retiresReplicas = (core: SpaceCore): boolean =>
  kindOf(core) === "workspace" &&
  core.membership.get().memberByReplica.size >
    (core.device.platform.registers ?? registerPace).smallSpaceLogs;

/** Each log has a number that is greater for a later departure. */
export function formerLogs(core: SpaceCore): ReadonlyMap<ReplicaId, number> {
  const { members, memberByReplica, events } = core.membership.get();
  const logs = new Map<ReplicaId, number>();
  if (!retiresReplicas(core)) return logs;
  const lastEvents = new Map(events.map(({ member }, at) => [member, at]));
  for (const [log, member] of memberByReplica) {
    if (member !== core.me && members.get(member)?.hasLeft)
      logs.set(log, lastEvents.get(member) ?? 0);
  }
  return logs;
}
