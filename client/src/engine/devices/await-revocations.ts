/**
 * Delays a new invite until the user's device revocations are in the space's log, and briefly until
 * the keys have changed. Both end every earlier invite.
 */
import { covers } from "@skein/shared/clock/version-vector.ts";
import { devicesToDeny, isExposed } from "@skein/shared/space/denials.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { OwnRevocations } from "./own-revocations.ts";
import { loggedEpochs } from "./personal-keys.ts";
import { hashOf } from "../core/key-record.ts";

const waitMsMax = 20_000;
/** An owner who is online changes the keys within this time. */
const otherOwnerMsMax = 5_000;
const pollMs = 250;

export const revocationPending = "a device revocation is still being sent; try again when in sync";

/** Returns false if the leader tab has not published the revocations in time. */
export async function awaitRevocations(
  core: SpaceCore,
  personal: PersonalSettings | undefined,
): Promise<boolean> {
  if (personal === undefined) return true;
  await Promise.all([core.ready, personal.ready]);
  const known = new OwnRevocations(personal).concerning(core);
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const check = (): void => {
    // The membership is read ahead, and a new entry follows only those that are applied.
    const logged = revokedDevices(core.membership.get()).filter(
      ({ member, isLogged, since: { id } }) =>
        member === core.me && isLogged && covers(core.vector.get(), id.replica, id.seq),
    );
    if (known.every(({ device }) => logged.some((each) => each.device === device))) resolve(true);
  };
  const stops = [core.membership.subscribe(check), core.vector.subscribe(check)];
  const stop = (): void => stops.forEach((each) => each());
  check();
  const { scheduler } = core.device;
  if ((await scheduler.within(waitMsMax, promise).finally(stop)) !== true) return false;
  const isOwner = core.record.get().seeds.role === "owner";
  await scheduler.poll(pollMs, () => areKeysSafe(core), isOwner ? waitMsMax : otherOwnerMsMax);
  return true;
}

async function areKeysSafe(core: SpaceCore): Promise<boolean> {
  if (devicesToDeny(core.membership.get()).length === 0) return true;
  const { certificates, ahead } = core.record.get();
  const epoch = (await loggedEpochs(core)).get(hashOf(core.device.suite, certificates.at(-1)));
  return ahead === undefined && !isExposed(core.membership.get(), epoch);
}
