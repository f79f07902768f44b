/** What happens to tabs, disks, networks and the relay. A fault lasts until `recover` or the end. */
import { pickChannel, post } from "./actions/chat.ts";
import { pickNote, type } from "./actions/notes.ts";
import { checkUnsavedWarning } from "./checks/warnings.ts";
import type { Action, Feature, Turn } from "./turn.ts";

const anyone = (): boolean => true;
const tabsMax = 3;
const warningMs = 3_000;

export function crash({ sim, device, random }: Turn, losesPower: boolean): void {
  for (const tab of device.tabs) sim.endTab(device, tab, "die");
  if (!losesPower) return;
  for (const disk of device.browser.disks.values()) disk.cutPower(random.between(0, disk.unsynced));
}

/** Ends the faults of one device, or the relay's. */
const recover: Action = {
  weight: 3,
  by: anyone,
  async run(turn) {
    const { sim } = turn;
    if (!sim.relay.isUp) {
      sim.log("the relay starts");
      return sim.relay.start();
    }
    const device = turn.pick(sim.devices.filter((each) => !each.isLost && !sim.isConnected(each)));
    sim.log(`${device.name} recovers`);
    await sim.repair(device);
  },
};

export const tabs: Feature = {
  openTab: {
    weight: 2,
    by: (device) => device.tabs.length < tabsMax,
    async run(turn) {
      turn.log("opens another tab");
      await turn.device.openTab();
    },
  },
  closeTab: {
    weight: 1,
    needs: ["openTab"],
    by: (device) => device.tabs.length > 1,
    run(turn) {
      const how = turn.pick(["close", "die"] as const);
      turn.log(`${how}s`);
      turn.sim.endTab(turn.device, turn.tab, how);
    },
  },
};

export const outages: Feature = {
  recover,
  goOffline: {
    weight: 4,
    by: (device) => device.network.isUp,
    run(turn) {
      turn.log("goes offline");
      turn.sim.disconnect(turn.device);
    },
  },
  stopRelay: {
    weight: 1,
    by: anyone,
    run({ sim }) {
      sim.log("the relay stops");
      sim.relay.stop();
    },
  },
};

export const crashes: Feature = {
  recover,
  crash: {
    weight: 4,
    // Mostly the device that has just acted, because it has work in progress.
    by: (device, model, random) =>
      model.history.unpublishedBy(device).length > 0 || random.chance(0.3),
    async run(turn) {
      const [losesPower, restarts] = [turn.random.chance(0.5), turn.random.chance(0.7)];
      turn.log(`${losesPower ? "loses power" : "crashes"}${restarts ? " and restarts" : ""}`);
      crash(turn, losesPower);
      if (restarts) await turn.device.openTab();
    },
  },
};

export const fullDisks: Feature = {
  recover,
  fillDisk: {
    weight: 1.5,
    async run(turn) {
      const { sim, device, random } = turn;
      await sim.sync();
      const target = random.chance(0.5) ? pickChannel(turn) : await pickNote(turn);
      turn.log("has a full disk");
      device.browser.full = true;
      const { token } = await ("title" in target ? type(turn, target) : post(turn, target));
      await sim.kernel.sleep(warningMs);
      checkUnsavedWarning(sim, device, turn.app, token);
      if (random.chance(0.6)) device.browser.full = false;
    },
  },
};
