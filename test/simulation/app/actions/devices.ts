/** Linking and revoking devices, and recovering from their loss. */
import type { Linking, LinkingRefusal } from "@skein/client/engine/api/devices.ts";
import type { Device, Profile } from "../device.ts";
import { Violation } from "../simulation.ts";
import { type Feature, members, Refused, skipUnless, type Turn } from "../turn.ts";
import { createLink } from "./guests.ts";

const backup = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };

export const managers = (device: Device): boolean => members(device) && device.isManaging;

function asLinking(result: Linking | LinkingRefusal | "restored"): Linking {
  if (result !== "restored" && result.kind === "linking") return result;
  throw new Violation(`linking is refused\n    ${JSON.stringify(result)}`);
}

async function linkDevice(turn: Turn): Promise<Device> {
  const { sim } = turn;
  skipUnless(sim.devices.length < sim.devicesMax && sim.isConnected(turn.device));
  const profile = await sim.newProfile();
  const here = asLinking(
    await turn.app.account.link(undefined, { secret: turn.person.recoveryWords }),
  );
  const sides = [here, asLinking(await profile.tab.app.account.link(here.shown?.link))];
  const untilBoth = (kind: string): Promise<void> =>
    sim.until("linking stalls", () => sides.every(({ state }) => state.get().kind === kind));
  await untilBoth("comparing");
  for (const side of sides) side.compared(true);
  await untilBoth("linked");
  for (const side of sides) side.close();
  const device = sim.addDevice(turn.person, profile);
  turn.model.rulings.push(turn.did(`links ${device.name}`));
  return device;
}

/** Replaces the device. It may have unsent text, but its membership changes have to be out. */
export async function replaceDevice(
  turn: Turn,
  restore: (profile: Profile) => Promise<unknown>,
): Promise<void> {
  const { sim, model, device } = turn;
  const unsent = model.history.unpublishedBy(device);
  skipUnless(
    sim.devices.length < sim.devicesMax && !model.rulings.some((act) => unsent.includes(act)),
  );
  sim.lose(device);
  const profile = await sim.newProfile();
  await restore(profile);
  const next = Object.assign(sim.addDevice(turn.person, profile), { isManaging: true });
  turn.log(`is lost, and replaced by ${next.name}`);
}

export const linking: Feature = {
  linkDevice: { weight: 2, by: managers, run: async (turn) => void (await linkDevice(turn)) },
};

export const revocation: Feature = {
  revokeDevice: {
    weight: 2,
    by: managers,
    async run(turn) {
      const { sim, model } = turn;
      const linked = sim.inUse.filter((each) => each.person === turn.person && !each.isManaging);
      const target = linked.length > 0 ? turn.pick(linked) : await linkDevice(turn);
      if (turn.random.chance(0.25)) await createLink(turn);
      await turn.prepareRuling();
      const manager = await turn.app.devices.manager();
      const result = await turn.attempt(
        manager.revoke(target.id, turn.person.recoveryWords),
        "yes",
      );
      if (result !== "revoked") throw new Refused(result, turn.reachesRelay);
      const act = turn.did(`revokes ${target.name}`);
      model.rulings.push(act);
      model.revocations.set(target, act);
      if (turn.random.chance(0.5)) await sim.sync();
      if (turn.random.chance(0.3)) await createLink(turn);
    },
  },
};

export const recovery: Feature = {
  confirmWords: {
    weight: 1,
    by: managers,
    async run(turn) {
      const manager = await turn.app.devices.manager();
      const protection = { here: { kind: "none" }, removesElsewhere: true } as const;
      await turn.attempt(manager.protect(turn.person.recoveryWords, protection), "yes");
      turn.log("confirms the recovery words");
    },
  },
  recoverFromWords: {
    weight: 1,
    by: managers,
    run: (turn) =>
      replaceDevice(turn, ({ tab }) => tab.app.account.link(turn.person.recoveryWords)),
  },
  restoreBackup: {
    weight: 1,
    by: managers,
    async run(turn) {
      const { file } = await turn.attempt(
        turn.app.backups.backUp(backup, turn.person.recoveryWords),
        "yes",
      );
      turn.log("makes a backup");
      await replaceDevice(turn, ({ tab }) => tab.app.backups.restore(file, backup));
    },
  },
};
