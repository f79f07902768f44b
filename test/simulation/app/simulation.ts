/** The state of one run: the relay, the devices, the model, and what has happened so far. */
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { noBounds } from "@skein/server/store/store.ts";
import { type SnapshotPolicy, snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { Tab, RelayHost } from "../../support/app-world.ts";
import { AppWorld } from "../../support/app-world.ts";
import { pendingWork } from "../../support/idle.ts";
import { PeerHub } from "../../support/peer-hub.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";
import type { Kernel } from "../../support/virtual/kernel.ts";
import { Device, type Profile } from "./device.ts";
import type { Excuse } from "./excuses.ts";
import { Model, type Person } from "./model/model.ts";
import { Network } from "./network.ts";
import type { AppOptions } from "./options.ts";
import { emptyTally, increment, type Tally } from "./tally.ts";

const pollMs = 250;
/** Longer than the undo period of a deletion, and than an owner's turn to change the keys. */
const calmMs = 10_000;
const syncMsMax = 120_000;
/** The budget spares a file for this long after its use. */
export const fileGraceMs = 1_000;

const frequentSnapshots: SnapshotPolicy = {
  ...snapshotPolicy,
  worthEntries: 15,
  publishEntries: 20,
  pruneEntries: 10,
  retireBytes: 1_000,
  witnesses: 1,
  idleAfterMs: 1_000,
  spreadMs: 3_000,
  againAfterMs: 5_000,
};

/** Ends a run that cannot go on. */
export class Violation extends Error {}

export class Simulation {
  readonly kernel: Kernel;
  readonly world = new AppWorld();
  readonly relay: RelayHost;
  readonly model = new Model();
  readonly devices: Device[] = [];
  readonly devicesMax: number;
  readonly violations: string[] = [];
  readonly lines: string[] = [];
  readonly tally: Tally = emptyTally();
  /** Precedes the summary of each failure. */
  context = "";
  #profiles = 0;
  #tokens = 0;

  constructor(
    kernel: Kernel,
    { people, diskMsMax, snapshots, peers, rotationBytesMax, isLargeSpace }: AppOptions,
  ) {
    this.devicesMax = Math.max(7, people + 4);
    this.kernel = kernel;
    this.world.stallsMsMax = diskMsMax;
    this.world.relayTickMs = 1_000;
    this.world.fileGraceMs = fileGraceMs;
    this.relay = this.world.relay();
    if (rotationBytesMax !== undefined) this.emptyRelay(rotationBytesMax);
    if (isLargeSpace === true) this.world.registers = { smallSpaceLogs: 2, renewMs: 1_000 };
    if (peers === true) this.world.peers = new PeerHub();
    // Only an owner's own snapshot leads to pruning, so the founder's first tab publishes sooner.
    if (snapshots === true) this.world.snapshots = { ...frequentSnapshots, publishEntries: 10 };
    serveStorage(this.world, this.relay);
  }

  /** Restarts the relay without any data. */
  emptyRelay(rotationBytesMax?: number): void {
    this.relay.stop();
    this.relay.store = new MemoryRelayStore(noBounds, rotationBytesMax);
    this.relay.start();
  }

  log(line: string): void {
    this.lines.push(`${(this.kernel.elapsedMs / 1_000).toFixed(3).padStart(8)} ${line}`);
  }

  /** The shrinker tells failures apart by `summary`, so names belong in `detail`. */
  fail(summary: string, detail: string): void {
    this.violations.push(`${this.context}${summary}\n    ${detail}`);
  }

  /** Call it wherever a check lets something pass that it would otherwise report. */
  excuse(reason: Excuse): void {
    increment(this.tally.excused, reason);
  }

  /** A word that occurs nowhere else, not even inside another token. */
  token(kind: string): string {
    return `${kind}${++this.#tokens}x`;
  }

  async newProfile(): Promise<Profile> {
    const browser = this.world.browser(`browser ${++this.#profiles}`);
    const network = new Network(browser, this.relay);
    const tab = await browser.tab({ isUnattended: true });
    this.world.snapshots &&= frequentSnapshots;
    return { browser, network, tab };
  }

  addDevice(person: Person, profile: Profile): Device {
    const number = this.devices.filter((device) => device.person === person).length + 1;
    const device = new Device(`${person.name}/${number}`, person, profile);
    this.devices.push(device);
    return device;
  }

  /** The first device of a new person, who is in no space yet. */
  async addPerson(name: string, isGuest = false): Promise<Device> {
    const profile = await this.newProfile();
    const { app } = profile.tab;
    await app.introduce(name);
    const [me, recoveryWords] = [app.me.get(), await app.account.recoveryWords()];
    if (me === undefined || recoveryWords === undefined)
      throw new Error(`${name} has no identity.`);
    const person = { name, id: me.member, recoveryWords, isGuest, blocks: new Map() };
    this.model.people.push(person);
    return Object.assign(this.addDevice(person, profile), { isManaging: true });
  }

  /** Devices that are neither lost nor revoked. */
  get inUse(): Device[] {
    return this.devices.filter((device) => !device.isLost && !this.model.revocations.has(device));
  }

  isConnected(device: Device): boolean {
    return device.isRunning && device.network.isUp && this.relay.isUp;
  }

  /** All direct connections break, and the other devices set theirs up again through the relay. */
  disconnect(device: Device): void {
    device.network.cut();
    this.world.peers?.cut();
  }

  endTab(device: Device, tab: Tab, how: "close" | "die"): void {
    tab[how]();
    device.tabs = device.tabs.filter((other) => other !== tab);
    this.model.history.tabEnded(device);
  }

  /** Switches a device off for good. */
  lose(device: Device): void {
    for (const tab of device.tabs) this.endTab(device, tab, "die");
    device.isLost = true;
    this.model.history.deviceLost(device);
  }

  /** Waits until running devices are idle. Faults stay in effect. */
  async sync(): Promise<void> {
    const running = this.devices.filter((device) => device.isRunning);
    const connected = running.filter((device) => this.isConnected(device));
    // The users step away, which also slows presence, the main cost of idle time.
    for (const tab of running.flatMap(({ tabs }) => tabs)) tab.active.set(false);
    for (const { app } of connected) if (app.network.get().kind === "waiting") app.connectNow();
    await this.kernel.sleep(calmMs);
    let pending: string[] = [];
    await this.until(
      "devices do not become idle",
      async () => (pending = await this.#pendingWork(running)).length === 0,
      () => `${pending.join(", ")} (of ${running.map(({ name }) => name).join(", ")})`,
    );
    this.model.history.synced(running, connected);
  }

  /** A peer with a full disk stores nothing, so a direct connection to it cannot get in sync. */
  async #pendingWork(devices: readonly Device[]): Promise<string[]> {
    const pending = await pendingWork(...devices.map(({ browser }) => browser));
    const isPeerFull = this.devices.some(({ browser, tabs }) => browser.full && tabs.length > 0);
    return pending.filter((name) => !isPeerFull || !name.endsWith("with a peer"));
  }

  async until(
    summary: string,
    isDone: () => boolean | Promise<boolean>,
    detail = (): string => `waited for ${syncMsMax / 1_000} s`,
  ): Promise<void> {
    for (let waitedMs = 0; !(await isDone()); waitedMs += pollMs) {
      if (waitedMs > syncMsMax) throw new Violation(`${summary}\n    ${detail()}`);
      await this.kernel.sleep(pollMs);
    }
  }

  async endFaults(): Promise<void> {
    this.log("all faults end");
    this.relay.start();
    for (const device of this.devices.filter(({ isLost }) => !isLost)) await this.repair(device);
    await this.sync();
  }

  async repair(device: Device): Promise<void> {
    device.browser.full = false;
    device.network.restore();
    if (device.tabs.length === 0) await device.openTab();
  }
}
