/**
 * Makes sure that a workspace without a primary owner has an owner with the owner keys when several
 * members leave at once. Of two departures that cross, the device whose departure is stored second
 * receives the other one.
 */
import { type Observable, until } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { untilOwnApplied } from "../core/rulings.ts";
import type { LeaderStatus } from "../core/status.ts";
import { appointHeir } from "./appoint-heir.ts";
import { leave } from "./key-change.ts";

const waitMsMax = 10_000;

/**
 * Call once the user's departure is sent.
 * @param shutOut resolves once nothing more can be sent.
 */
export async function settleCrossedDepartures(
  core: SpaceCore,
  status: Observable<LeaderStatus>,
  shutOut: Promise<unknown>,
): Promise<void> {
  const { scheduler } = core.device;
  const head = core.head.get();
  const isInSync = (): boolean => {
    const space = status.get().spaces.get(core.tag);
    return space?.equal === true && space.sent.storedTo >= head;
  };
  await scheduler.within(waitMsMax, Promise.race([until(status, isInSync), shutOut]));
  if (!isInSync()) return;
  await untilOwnApplied(core);
  if (!core.hasLeft) {
    // Otherwise the user has rejoined, or has been asked to stay.
    if (!isAppointedByLeaver(core)) return;
    const hasKeys = (): boolean => core.record.get().seeds.role === "owner";
    await scheduler.within(waitMsMax, until(core.record, hasKeys));
    await appointHeir(core);
  }
  if (core.mayWrite) await leave(core);
}

function isAppointedByLeaver({ membership, me }: SpaceCore): boolean {
  const { members } = membership.get();
  const { role, namedBy } = members.get(me) ?? {};
  return role === "owner" && namedBy !== undefined && members.get(namedBy)?.hasLeft === true;
}
