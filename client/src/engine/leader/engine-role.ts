/**
 * Takes part in the election of the leader, the one tab of a device that syncs. It loads and
 * creates the leader's services when this tab wins, and closes them afterwards.
 */
import type { AttentionReporter } from "../core/attention-reporter.ts";
import type { DeviceSettingsRecord } from "../core/device-settings.ts";
import type { EngineDevice } from "../core/engine-device.ts";
import type { EngineLink } from "../core/engine-link.ts";
import { Leadership } from "../core/leadership.ts";
import type { Cell } from "../../platform/observable.ts";
import { DueDeletions } from "./due-deletions.ts";
import type { ManagedSpace, OpenSpaces } from "../spaces/open-spaces.ts";
import type { EngineLeader } from "./engine-leader.ts";
import type { EngineLeaderOptions } from "./leader-tab.ts";

type Leader = Pick<EngineLeader, keyof EngineLeader>;
export type NewLeader<Led> = (options: EngineLeaderOptions) => Led;

export interface EngineRoleOptions {
  readonly device: EngineDevice;
  readonly spaces: OpenSpaces<ManagedSpace>;
  readonly link: EngineLink;
  readonly attention: AttentionReporter;
  readonly settings: DeviceSettingsRecord;
  readonly offline: Cell<boolean>;
  readonly relayOnly: Cell<boolean>;
}

export abstract class EngineRole<Led extends Leader = Leader> {
  readonly #options: EngineRoleOptions;
  readonly #device: EngineDevice;
  readonly #spaces: OpenSpaces<ManagedSpace>;
  readonly #deletions: DueDeletions;
  #leadership: Leadership | undefined;
  #leader: Led | undefined;
  #epoch: number | undefined;
  #stopWatching: (() => void) | undefined;
  #closed = false;

  constructor(options: EngineRoleOptions) {
    this.#options = options;
    this.#device = options.device;
    this.#spaces = options.spaces;
    this.#deletions = new DueDeletions(options.device, options.spaces);
  }

  get isLeading(): boolean {
    return this.#leader !== undefined;
  }

  /**
   * Joins the leader election. `durable` says whether the browser persists this device's storage.
   */
  begin(durable: boolean): void {
    const { platform } = this.#device;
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

  countTabs(): Promise<number> {
    return this.#leadership?.countTabs() ?? Promise.resolve(1);
  }

  close(): void {
    this.#closed = true;
    this.#stopWatching?.();
    this.#leadership?.close();
  }

  /**
   * Deletes spaces whose scheduled deletion is due. This needs a connection, since an owner may
   * have cancelled it.
   */
  endSpaces(): Promise<void> {
    return this.#deletions.run(this.#leader);
  }

  protected abstract loadLeader(): Promise<NewLeader<Led>>;

  /** Called once the leader runs. */
  protected onLeading(_leader: Led, _epoch: number): void {}

  /** Called before the leader closes. */
  protected onFollowing(): void {}

  protected leadsIn(epoch: number): boolean {
    return this.#epoch === epoch && !this.#closed;
  }

  #lead(epoch: number, durable: boolean): void {
    this.#epoch = epoch;
    this.#spaces.lead({ epoch, onFenced: () => this.#fenced() });
    this.#beginToLead(epoch, durable).catch((error: unknown) => {
      // The leader's code may have failed to load, so retry.
      this.#device.troubles.storage("leading", error);
      this.#device.scheduler.after(leadRetryMs, () => {
        if (this.leadsIn(epoch)) this.#lead(epoch, durable);
      });
    });
  }

  async #beginToLead(epoch: number, durable: boolean): Promise<void> {
    const { link, attention, offline, relayOnly } = this.#options;
    const newLeader = await this.loadLeader();
    // Another tab may have changed the settings before this one listened, or died before announcing
    // it.
    const settings = await this.#options.settings.read();
    if (!this.leadsIn(epoch)) return;
    this.#device.troubles.storage("leading", undefined);
    offline.set(settings.offline);
    // Never turn this off here: if the disk was full, only this tab knows that it was turned on.
    if (settings.relayOnly === true) relayOnly.set(true);
    this.#leader = newLeader({
      device: this.#device,
      epoch,
      cores: this.#spaces.cores,
      offline: offline.get(),
      relayOnly: relayOnly.get(),
      durable,
      onDeposed: () => this.#fenced(),
      ownSpaces: { personal: this.#spaces.personal },
    });
    link.setLeader(this.#leader);
    attention.sayAll();
    this.onLeading(this.#leader, epoch);
  }

  #follow(): void {
    this.#epoch = undefined;
    this.#spaces.lead(undefined);
    this.onFollowing();
    this.#leader?.close();
    this.#leader = undefined;
    this.#options.link.setLeader(undefined);
  }

  #fenced(): void {
    this.#leadership?.fenced();
  }
}

/** The retry delay after the leader's code failed to load. */
export const leadRetryMs = 3_000;
