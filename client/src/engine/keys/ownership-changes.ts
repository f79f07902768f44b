/**
 * Owners' actions on a space: naming its primary owner, who alone can appoint or remove owners, and
 * allowing only owners to invite.
 */
import type { MemberId } from "@skein/shared/id/id.ts";
import { charterFor, signCharter } from "@skein/shared/space/membership-charter.ts";
import { closingOfOwnerLinks } from "@skein/shared/space/membership-closing.ts";
import { policyFor } from "@skein/shared/space/membership-restriction.ts";
import { currentOwners } from "@skein/shared/space/membership.ts";
import { t } from "../../language/t.ts";
import { until } from "../../platform/observable.ts";
import { appendAndApply, prepareRuling, untilOwnApplied } from "../core/rulings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { memberOf, unlockSeed } from "../devices/custody.ts";
import { setRole } from "./member-changes.ts";

const inSyncWithinMs = 5_000;

export async function restrictInvites(core: SpaceCore, ownersOnly: boolean): Promise<void> {
  await prepareAsOwner(core);
  await appendAndApply(core, policyFor(core.membership.get(), ownersOnly));
}

export async function namePrimary(
  core: SpaceCore,
  primary: MemberId,
  secret?: string,
): Promise<void> {
  await core.ready;
  if (core.membership.get().ranks?.primary === core.me) await checkInSync(core);
  await appendCharter(core, primary, secret);
}

/**
 * Another of the user's devices may have handed the role over already. Members would then disagree
 * for good about which hand-over counts.
 */
async function checkInSync({ device, catchUp: { isInSync } }: SpaceCore): Promise<void> {
  const inSync = until(isInSync, () => isInSync.get());
  await device.scheduler.within(inSyncWithinMs, inSync);
  if (!isInSync.get()) throw new Error(t("Connect before you hand the role over."));
}

async function appendCharter(core: SpaceCore, primary: MemberId, secret?: string): Promise<void> {
  const { device, tag, membership, vector } = core;
  const me = core.identity();
  const seed = secret === undefined ? me.seed : await unlockSeed(device, me, secret);
  const signer = await memberOf(device, { ...me, seed });
  await prepareAsOwner(core);
  const { ranks, proposals } = membership.get();
  if (!currentOwners(membership.get()).includes(primary))
    throw new Error(t("Only an owner can become the primary owner."));
  if (ranks?.primary === primary) return;
  if (ranks !== undefined) {
    if (ranks.primary !== core.me)
      throw new Error(t("Only the primary owner can hand the role over."));
    const closing = closingOfOwnerLinks(membership.get());
    if (closing !== undefined) await appendAndApply(core, closing);
  }
  const charter =
    ranks !== undefined || primary === core.me
      ? charterFor(membership.get(), primary, vector.get())
      : proposals?.find((each) => each.charter.primary === primary)?.charter;
  if (charter === undefined)
    throw new Error(t("That owner has to ask to become the primary owner first."));
  await appendAndApply(core, await signCharter(device.suite, signer, tag, charter));
}

/**
 * Names a successor for a primary owner who leaves without choosing one. Does nothing on a device
 * without the user's member key, which must sign the change.
 */
export async function handOverToSenior(core: SpaceCore, secret?: string): Promise<void> {
  const { seed } = core.identity();
  const { seeds, removed, isLeftElsewhere } = core.record.get();
  const isOut = core.hasLeft || removed !== undefined || isLeftElsewhere === true;
  if (isOut || seeds.role !== "owner" || (secret ?? seed) === undefined) return;
  await untilOwnApplied(core);
  const others = [...core.membership.get().members.values()].filter(
    ({ id, hasLeft }) => id !== core.me && !hasLeft,
  );
  const successor = others.find(({ role }) => role === "owner") ?? others[0];
  if (successor === undefined) return;
  await checkInSync(core);
  if (successor.role !== "owner") await setRole(core, successor.id, "owner");
  await appendCharter(core, successor.id, secret);
}

async function prepareAsOwner(core: SpaceCore): Promise<void> {
  await core.ready;
  await untilOwnApplied(core);
  await prepareRuling(core);
  if (
    core.record.get().kind !== "shared" ||
    !currentOwners(core.membership.get()).includes(core.me)
  ) {
    throw new Error(t("Only an owner of a space can do this."));
  }
}
