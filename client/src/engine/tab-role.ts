/**
 * Takes part in the election of the leader, the one tab of a device that syncs. It loads and
 * creates the leader's services when this tab wins, and closes them afterwards.
 */
import type { Device } from "./core/device.ts";
import { Leadership } from "./core/leadership.ts";
import type { Leader } from "./leader/leader.ts";
import type { Engine } from "./engine.ts";
import type { LeaderPart } from "./feature.ts";

/** The retry delay after the leader's code failed to load. */
const leadRetryMs = 3_000;

export class TabRole {
  readonly #engine: Engine;
  readonly #device: Device;

  #leadership: Leadership | undefined;
  #leader: Leader | undefined;
  #epoch: number | undefined;
  #stopWatching: (() => void) | undefined;
  #closed = false;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#device = engine.device;
  }

  get isLeading(): boolean {
    return this.#leader !== undefined;
  }

  /**
   * Joins the leader election. `durable` says whether the browser persists this device's storage.
   */
  begin(durable: boolean): void {
    // Preload the leader's code: when a leader tab hangs, the service worker may hang with it. If
    // this fails, leading retries and reports the error.
    const { platform } = this.#device;
    this.#loadLeader().catch(() => {});
    platform.loadNotifications?.().catch(() => {});
    this.#stopWatching = platform.page.suspended?.subscribe(() => this.#compete(durable));
    this.#compete(durable);
  }

  /** A suspended page neither leads nor waits to lead. */
  #compete(durable: boolean): void {
    const { name, platform, store, tabs, troubles } = this.#device;
    this.#leadership?.close();
    if (platform.page.suspended?.get()) return;
    this.#leadership = new Leadership({
      locks: platform.locks,
      lockName: `${name}/leader`,
      store,
      tabs,
      visible: platform.page.visible,
      scheduler: this.#device.scheduler,
      onLead: (epoch) => this.#lead(epoch, durable),
      onFollow: () => this.#follow(),
      onTrouble: (error) => troubles.storage("leadership", error),
    });
    tabs.post({ kind: "here" });
  }

  /** The number of open tabs on this device, including this one. */
  countTabs(): Promise<number> {
    return this.#leadership?.countTabs() ?? Promise.resolve(1);
  }

  close(): void {
    this.#closed = true;
    this.#stopWatching?.();
    this.#leadership?.close();
  }

  /** Does nothing unless this is the leader tab, which owns the network. */
  endSpaces(): void {
    void this.#leader?.endSpaces();
  }

  async #loadLeader(): Promise<[typeof Leader, LeaderPart[]]> {
    const [{ Leader: Loaded }, parts] = await Promise.all([
      import("./leader/leader.ts"),
      Promise.all(this.#engine.features.flatMap((feature) => feature.loadLeader?.() ?? [])),
    ]);
    return [Loaded, parts];
  }

  #leadsIn(epoch: number): boolean {
    return this.#epoch === epoch && !this.#closed;
  }

  #lead(epoch: number, durable: boolean): void {
    this.#epoch = epoch;
    this.#engine.held.lead({ epoch, onFenced: () => this.#fenced() });
    this.#beginToLead(epoch, durable).catch((error: unknown) => {
      // The leader's code may have failed to load, so retry.
      this.#device.troubles.storage("leading", error);
      this.#device.scheduler.after(leadRetryMs, () => {
        if (this.#leadsIn(epoch)) this.#lead(epoch, durable);
      });
    });
  }

  async #beginToLead(epoch: number, durable: boolean): Promise<void> {
    const { link, attention, settingsRecord } = this.#engine;
    const { offline, relayOnly } = this.#engine.networkSettings;
    const [NewLeader, parts] = await this.#loadLeader();
    // Another tab may have changed the settings before this one listened, or died before announcing
    // it.
    const settings = await settingsRecord.read();
    if (!this.#leadsIn(epoch)) return;
    this.#device.troubles.storage("leading", undefined);
    offline.set(settings.offline);
    // Never turn this off here: if the disk was full, only this tab knows that it was turned on.
    if (settings.relayOnly === true) relayOnly.set(true);
    this.#leader = new NewLeader({
      engine: this.#engine,
      parts,
      epoch,
      durable,
      onDeposed: () => this.#fenced(),
    });
    link.setLeader(this.#leader);
    attention.sayAll();
  }

  #follow(): void {
    this.#epoch = undefined;
    this.#engine.held.lead(undefined);
    this.#leader?.close();
    this.#leader = undefined;
    this.#engine.link.setLeader(undefined);
  }

  #fenced(): void {
    this.#leadership?.fenced();
  }
}
