/**
 * Delays a new invite until the user's device revocations are in the space's log. A revocation
 * closes every invite that precedes it there, so publishing it later would close the new one.
 */
import { covers } from "@skein/shared/clock/version-vector.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { OwnRevocations } from "./own-revocations.ts";
import { schedulerOf } from "../core/engine-device.ts";

const waitMsMax = 20_000;

export const revocationPending = "a device revocation is still being sent; try again when in sync";

/** Returns false if the leader tab has not published the revocations in time. */
export async function awaitRevocations(
  core: EngineCore,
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
  return (await schedulerOf(core.device).within(waitMsMax, promise).finally(stop)) ?? false;
}
