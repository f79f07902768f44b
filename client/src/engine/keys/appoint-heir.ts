/** Passes the owner role on before the last owner leaves a workspace without a primary owner. */
import { currentOwners } from "@skein/shared/space/membership.ts";
import { type Observable, until } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { untilOwnApplied } from "../core/rulings.ts";
import type { LeaderStatus } from "../core/status.ts";
import { setRole } from "./member-changes.ts";

const catchUpMsMax = 10_000;

/** One of several owners may be the last by now, so their device must catch up before it leaves. */
export async function untilOwnersKnown(
  core: SpaceCore,
  status: Observable<LeaderStatus>,
): Promise<void> {
  const owners = currentOwners(core.membership.get());
  if (owners.length < 2 || !owners.includes(core.me)) return;
  const { isInSync } = core.catchUp;
  const isConnected = (): boolean => {
    const space = status.get().spaces.get(core.tag);
    return space?.network.kind === "connected" || (space?.peers.direct.length ?? 0) > 0;
  };
  await until(status, isConnected);
  const inSync = until(isInSync, () => isInSync.get());
  await core.device.scheduler.within(catchUpMsMax, inSync);
}

/** A member who merely inherits the role loses it, with all their rulings, if an owner returns. */
export async function appointHeir(core: SpaceCore): Promise<void> {
  const membership = core.membership.get();
  const heir = [...membership.members.values()].find(
    ({ id, hasLeft }) => id !== core.me && !hasLeft,
  );
  const isLastOwner = currentOwners(membership).join() === core.me;
  if (!isLastOwner || heir === undefined || core.record.get().seeds.role !== "owner") return;
  await setRole(core, heir.id, "owner");
  await untilOwnApplied(core);
}
