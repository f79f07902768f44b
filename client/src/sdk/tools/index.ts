/** Binds the methods that load on demand to a device or space, and checks their arguments. */
import { checkJoined } from "../joined-spaces.ts";
import type { FullBrowserSpace } from "../types.ts";
import {
  baseDeviceSignatures,
  flag,
  options,
  type Rules,
  signal,
  text,
  wait,
  withChecks,
} from "../checks.ts";
import type { DeviceTools, SpaceTools } from "../tool-types.ts";
import type { DeviceContext, SpaceContext } from "./context.ts";
import { listDevices, revokeDevice } from "./devices.ts";
import { erase } from "./erase.ts";
import { addFile, checkFile, deleteFile, getFile, listFiles, untilUploaded } from "./files.ts";
import { findOrCreateSpace } from "./find-or-create.ts";
import { listInvites, revokeInvite } from "./invites.ts";
import { moveTo, relayOf } from "./move.ts";
import { untilListed } from "./personal-space.ts";
import { forgetRecoveryWords, recover, recoveryWords } from "./recovery.ts";

export { handOver, untilMayHandOver } from "./hand-over.ts";
export { unchangedRole } from "./invites.ts";
export { joinError } from "./join-error.ts";

const deviceSignatures: Record<keyof DeviceTools<unknown>, Rules> = {
  findOrCreateSpace: baseDeviceSignatures.createSpace,
  recoveryWords: { options: wait },
  recover: { words: text, options: wait },
  forgetRecoveryWords: { words: text },
  devices: {},
  revokeDevice: { device: text, options: options({ words: text, signal }) },
  erase: { options: options({ force: flag }) },
};

const spaceSignatures: Record<keyof SpaceTools, Rules> = {
  invites: {},
  revokeInvite: { invite: text, options: wait },
  addFile: { file: checkFile, options: options({ keepLocation: flag, signal }) },
  getFile: { id: text, options: wait },
  files: { options: wait },
  deleteFile: { id: text, options: wait },
  relay: {},
  moveTo: { relay: text, options: options({ token: text, signal }) },
};

export function deviceTools<Space extends FullBrowserSpace>(
  context: DeviceContext<Space>,
): DeviceTools<Space> {
  const { life } = context;
  const tools: DeviceTools<Space> = {
    findOrCreateSpace: (name, given) =>
      life.run(
        (ended) => findOrCreateSpace(context, name, { ...given, signal: ended }),
        given?.signal,
      ),
    recoveryWords: (given) => life.run((ended) => recoveryWords(context, ended), given?.signal),
    recover: (words, given) => life.run((ended) => recover(context, words, ended), given?.signal),
    forgetRecoveryWords: (words) => life.write(() => forgetRecoveryWords(context, words)),
    devices: () => life.run(() => listDevices(context)),
    revokeDevice: (device, given) =>
      life.run((ended) => revokeDevice(context, device, given?.words, ended), given?.signal),
    erase: (given) => erase(context, given?.force ?? false),
  };
  return withChecks(tools, deviceSignatures);
}

export function spaceTools(context: SpaceContext): SpaceTools {
  const { life, space } = context;
  const tools: SpaceTools = {
    invites: () => life.read(space, () => listInvites(space)),
    revokeInvite: (invite, given) =>
      life.run((ended) => revokeInvite(context, invite, ended), given?.signal),
    addFile: (file, given) =>
      life.run((ended) => addFile(context, file, given?.keepLocation, ended), given?.signal),
    getFile: (id, given) => life.run((ended) => getFile(context, id, ended), given?.signal),
    files: (given) => life.run((ended) => listFiles(context, ended), given?.signal),
    deleteFile: (id, given) => life.run((ended) => deleteFile(context, id, ended), given?.signal),
    relay: () => life.run(async () => relayOf(space)),
    moveTo: (relay, given) =>
      life.run((ended) => moveTo(context, relay, given?.token, ended), given?.signal),
  };
  return withChecks(tools, spaceSignatures, (method) => checkJoined(space, method));
}

/** The part of `sync` that concerns files and recovery. */
export async function finishSync(context: SpaceContext, signal: AbortSignal): Promise<void> {
  await untilUploaded(context, signal);
  await untilListed(context.app, context.space, signal);
}
