/**
 * Takes part in the election of the leader, the one tab of a device that syncs. It loads and
 * creates the leader's services when this tab wins, and closes them afterwards.
 */
import type { App } from "../api/app.ts";
import type { AttentionReporter } from "../core/attention-desk.ts";
import type { DeviceSettingsRecord } from "../core/device-settings.ts";
import { type Device, schedulerOf } from "../core/device.ts";
import type { HeldSpaces } from "./held-spaces.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { Leader, LeaderCopies, LeaderPush } from "./leader.ts";
import { Leadership } from "../core/leadership.ts";
import type { Notifier } from "../unread/notifier.ts";
import { deviceKey, quietKey } from "../../model/settings/notify-settings.ts";
import { type Cell, nested } from "../../platform/observable.ts";
import type { UserActivity } from "../core/onlookers.ts";
import type { OwnSpacesHost } from "../devices/own-spaces.ts";
import { DueDeletions } from "../leader/due-deletions.ts";

export interface TabRoleOptions {
  readonly device: Device;
  readonly app: Pick<App, "me" | "setting"> & Partial<Pick<App, "lock">>;
  readonly spaces: HeldSpaces;
  readonly link: LeaderLink;
  readonly attention: AttentionReporter;
  readonly settings: DeviceSettingsRecord;
  readonly offline: Cell<boolean>;
  readonly relayOnly: Cell<boolean>;
  /** Applies changes from the user's other devices, such as a rename or a sign-out. */
  readonly person: Pick<OwnSpacesHost, "me" | "called" | "forget" | "reload">;
}

export class TabRole {
  readonly #options: TabRoleOptions;
  readonly #device: Device;
  readonly #spaces: HeldSpaces;
  readonly #deletions: DueDeletions;
  #leadership: Leadership | undefined;
  #leader: Leader | undefined;
  #notifier: Notifier | undefined;
  #push: LeaderPush | undefined;
  #copies: LeaderCopies | undefined;
  #epoch: number | undefined;
  #stopWatching: (() => void) | undefined;
  #closed = false;

  constructor(options: TabRoleOptions) {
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
    // Preload the leader's code: when a leader tab hangs, the service worker may hang with it. If
    // this fails, `#lead` retries and reports the error.
    loadLeader().catch(() => {});
    loadNotifier().catch(() => {});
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
      scheduler: schedulerOf(this.#device),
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

  #lead(epoch: number, durable: boolean): void {
    this.#epoch = epoch;
    this.#spaces.lead({ epoch, onFenced: () => this.#fenced() });
    this.#beginToLead(epoch, durable).catch((error: unknown) => {
      // The leader's code may have failed to load, so retry.
      this.#device.troubles.storage("leading", error);
      schedulerOf(this.#device).after(leadRetryMs, () => {
        if (this.#epoch === epoch && !this.#closed) this.#lead(epoch, durable);
      });
    });
  }

  async #beginToLead(epoch: number, durable: boolean): Promise<void> {
    const { link, attention, offline, relayOnly, person } = this.#options;
    const { Leader: LeadingTab, LeaderPush: Push, LeaderCopies: Copies } = await loadLeader();
    // Another tab may have changed the settings before this one listened, or died before announcing
    // it.
    const settings = await this.#options.settings.read();
    if (this.#epoch !== epoch || this.#closed) return;
    this.#device.troubles.storage("leading", undefined);
    offline.set(settings.offline);
    // Never turn this off here: if the disk was full, only this tab knows that it was turned on.
    if (settings.relayOnly === true) relayOnly.set(true);
    this.#leader = new LeadingTab({
      device: this.#device,
      epoch,
      cores: this.#spaces.cores,
      idle: this.#spaces.idle,
      summarized: this.#spaces.allowsIdle ? this.#spaces.all : undefined,
      offline: offline.get(),
      relayOnly: relayOnly.get(),
      durable,
      onDeposed: () => this.#fenced(),
      onHandedOver: (tag, entrance, readmission) =>
        this.#spaces.takeOffer({ tag, entrance, readmission }),
      ownSpaces: {
        ...person,
        personal: this.#spaces.personal,
        enter: (tag, record) => this.#spaces.enterOwn(tag, record),
        follow: (tag) => this.#spaces.part(tag, "listed as left"),
        status: link.status,
      },
    });
    link.setLeader(this.#leader);
    attention.sayAll();
    this.#push = new Push({
      device: this.#device,
      app: this.#options.app,
      spaces: this.#spaces.all,
      personal: this.#spaces.personal,
      status: link.status,
      publish: (space, register) => this.#leader?.setPush(space, register),
    });
    this.#copies = new Copies(this.#device, this.#spaces, link.status);
    this.#notify(epoch, this.#leader.onlookers);
  }

  /**
   * Starts notifications in the background, because the service worker that serves their code may
   * hang.
   */
  #notify(epoch: number, onlookers: UserActivity): void {
    this.#beginToNotify(epoch, onlookers).catch(() => {
      schedulerOf(this.#device).after(leadRetryMs, () => {
        if (this.#epoch === epoch && !this.#closed) this.#notify(epoch, onlookers);
      });
    });
  }

  async #beginToNotify(epoch: number, onlookers: UserActivity): Promise<void> {
    const { link, app } = this.#options;
    const [{ Notifier: LeadingNotifier }, port] = await Promise.all([
      loadNotifier(),
      this.#device.platform.loadNotifications?.(),
    ]);
    if (port === undefined || this.#epoch !== epoch || this.#closed) return;
    this.#notifier = new LeadingNotifier({
      device: this.#device,
      leaderEpoch: epoch,
      port,
      spaces: this.#spaces.all,
      summaries: this.#spaces.summaries,
      status: link.status,
      onlookers,
      notifies: nested(app.me, (me) => me && app.setting(deviceKey(me.device))),
      quiet: app.setting(quietKey),
      settled: async () => this.#spaces.personal.get()?.ready,
    });
  }

  #follow(): void {
    this.#epoch = undefined;
    this.#spaces.lead(undefined);
    this.#copies?.close();
    this.#copies = undefined;
    this.#push?.close();
    this.#push = undefined;
    this.#notifier?.close();
    this.#notifier = undefined;
    this.#leader?.close();
    this.#leader = undefined;
    this.#options.link.setLeader(undefined);
  }

  #fenced(): void {
    this.#leadership?.fenced();
  }
}

/** The retry delay after the leader's code failed to load. */
const leadRetryMs = 3_000;

/** Every tab loads this, including followers. */
const loadLeader = () => import("./leader.ts");
const loadNotifier = () => import("../unread/notifier.ts");
