/** Lists and revokes a person's devices. */
import type { DeviceId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { OwnRevocations } from "../../engine/devices/own-revocations.ts";
import { RevocationWatch } from "../../engine/keys/revocation-state.ts";
import { ownDevices } from "../../engine/devices/own-devices.ts";
import { SkeinError } from "../errors.ts";
import { pick } from "../pick.ts";
import type { DeviceInfo, Revocation } from "../tool-types.ts";
import type { DeviceContext } from "./context.ts";
import { openListedSpaces } from "./listed-spaces.ts";
import { checkNotRevoked, personalOf, startIfPossible, untilAtRelay } from "./personal-space.ts";
import { checkMayManage } from "./recovery.ts";
import { isDisconnected, isRemoved, isSent, poll } from "./waits.ts";

const rotatedWithinMs = 30_000;

type ListedDevice = DeviceInfo & { readonly id: DeviceId };

export async function listDevices(context: DeviceContext): Promise<ListedDevice[]> {
  const app = await startIfPossible(context);
  if (app?.me.get() === undefined) return [];
  const { account, link } = app;
  const personal = await personalOf(app);
  const { core } = personal;
  if (core.mayWrite) await core.untilApplied(core.head.get());
  const current = ownDevices(core, personal, link.status).get();
  const former = (await account.manager()).former.get();
  const all = [
    ...current.map((each) => ({ ...each, state: each.isHere ? "online" : "offline" }) as const),
    ...former.map(
      (each) =>
        ({ ...each, seenAtMs: undefined, state: each.isRevoked ? "revoked" : "erased" }) as const,
    ),
  ];
  return all
    .map(({ device, name, state, seenAtMs, custody }): ListedDevice => {
      const isThis = device === account.current.deviceId;
      return {
        id: device,
        name,
        isThis,
        // A revoked device cannot read the entry that says so.
        state: isThis && isRemoved(core) ? "revoked" : state,
        lastSeenAt: seenAtMs === undefined ? undefined : new Date(seenAtMs),
        hasWords: (isThis ? account.custody.get() : custody) !== "none",
      };
    })
    .toSorted((a, b) => Number(b.isThis) - Number(a.isThis));
}

export async function revokeDevice(
  context: DeviceContext,
  wanted: string,
  words: string | undefined,
  signal: AbortSignal,
): Promise<Revocation> {
  const { id, isThis } = pick("device", await listDevices(context), wanted);
  if (isThis) throw new SkeinError("invalid-input", "A device cannot revoke itself. Call `erase`.");
  const app = await context.start();
  const { account, held } = app;
  const personal = await personalOf(app);
  checkNotRevoked(personal);
  await checkMayManage(app, words);
  // Opening them first lets the next start finish the revocation, if this one is interrupted.
  await openListedSpaces(app, personal);
  if ((await (await account.manager()).revoke(id, words)) === "offline")
    throw new SkeinError("unreachable", "`revokeDevice` needs the relay. Nothing was changed.");
  await untilAtRelay(app, personal, () => isSent(personal.core), signal);
  await personal.core.untilApplied(personal.core.head.get());
  const revocations = new OwnRevocations(personal);
  const unopened = await openListedSpaces(app, personal);
  const exposed = held.all
    .get()
    .map(({ core }) => core)
    .filter(
      (core) =>
        !isRemoved(core) && revocations.concerning(core).some(({ device }) => device === id),
    );
  const stateIn = (core: SpaceCore): string => RevocationWatch.of(core).ofOwn(id).state;
  const isSettled = (core: SpaceCore): boolean =>
    stateIn(core) !== "sending" || isDisconnected(app, core);
  await poll(() => exposed.every(isSettled), signal, rotatedWithinMs);
  const pending = exposed
    .filter((core) => stateIn(core) !== "done")
    .map(({ tag, record }) => record.get().within ?? tag);
  return { pendingSpaces: [...new Set([...pending, ...unopened])] };
}
