/** Starts the app's leader, push messages and notifications when this tab wins the election. */
import type { App } from "../api/app.ts";
import type { Device } from "../app-core/device.ts";
import type { HeldSpaces } from "./held-spaces.ts";
import type { Leader, LeaderCopies, LeaderPush } from "./leader.ts";
import type { RemindersHost } from "../reminders/tab-reminders.ts";
import type { Notifier } from "../unread/notifier.ts";
import { deviceKey, quietKey } from "../../model/settings/notify-settings.ts";
import { nested } from "../../platform/observable.ts";
import type { UserActivity } from "../../engine/core/user-activity.ts";
import type { OwnSpacesHost } from "../../engine/devices/own-spaces.ts";
import {
  EngineRole,
  type EngineRoleOptions,
  leadRetryMs,
  type NewLeader,
} from "../../engine/leader/engine-role.ts";

export interface TabRoleOptions extends EngineRoleOptions {
  readonly device: Device;
  readonly app: Pick<App, "me" | "setting"> & Partial<Pick<App, "lock">> & RemindersHost;
  readonly spaces: HeldSpaces;
  /** Applies changes from the user's other devices, such as a rename or a sign-out. */
  readonly person: Pick<OwnSpacesHost, "me" | "called" | "forget" | "reload">;
}

export class TabRole extends EngineRole<Leader> {
  readonly #options: TabRoleOptions;
  readonly #device: Device;
  readonly #spaces: HeldSpaces;
  #code: Awaited<ReturnType<typeof loadLeader>> | undefined;
  #notifier: Notifier | undefined;
  #push: LeaderPush | undefined;
  #copies: LeaderCopies | undefined;

  constructor(options: TabRoleOptions) {
    super(options);
    this.#options = options;
    this.#device = options.device;
    this.#spaces = options.spaces;
  }

  override begin(durable: boolean): void {
    // Preload the leader's code: when a leader tab hangs, the service worker may hang with it. If
    // this fails, leading retries and reports the error.
    loadLeader().catch(() => {});
    loadNotifier().catch(() => {});
    this.#device.platform.loadNotifications?.().catch(() => {});
    super.begin(durable);
  }

  protected async loadLeader(): Promise<NewLeader<Leader>> {
    const { link, person } = this.#options;
    this.#code = await loadLeader();
    const { Leader: LeadingTab, keepIfUnsent, keepLeftNotes, watchDemotion } = this.#code;
    return (options) =>
      new LeadingTab({
        ...options,
        device: this.#device,
        app: this.#options.app,
        cores: this.#spaces.cores,
        idle: this.#spaces.idle,
        summarized: this.#spaces.allowsIdle ? this.#spaces.all : undefined,
        onHandedOver: (tag, entrance, readmission) =>
          this.#spaces.takeOffer({ tag, entrance, readmission }),
        keepLateEditsIn: (tag) => async (notes) =>
          (await import("../audiences/keep-late-edits.ts")).keepLateEdits(this.#spaces, tag, notes),
        watchDemotion: (core) => watchDemotion(this.#spaces, core),
        ownSpaces: {
          ...person,
          personal: this.#spaces.personal,
          enter: (tag, record) => this.#spaces.enterOwn(tag, record),
          keepIfUnsent: (tag) => keepIfUnsent(this.#spaces, tag),
          keepLeftNotes: (tag) => keepLeftNotes(this.#spaces, tag),
          follow: (tag) => this.#spaces.part(tag, "listed as left"),
          status: link.status,
        },
      });
  }

  protected override onLeading(leader: Leader, epoch: number): void {
    if (this.#code === undefined) return;
    const { LeaderPush: Push, LeaderCopies: Copies } = this.#code;
    const { link } = this.#options;
    this.#push = new Push({
      device: this.#device,
      app: this.#options.app,
      spaces: this.#spaces.all,
      personal: this.#spaces.personal,
      status: link.status,
      publish: (space, register) => {
        if (this.leadsIn(epoch)) leader.setPush(space, register);
      },
    });
    this.#copies = new Copies(this.#device, this.#spaces, link.status);
    this.#notify(epoch, leader.onlookers);
  }

  protected override onFollowing(): void {
    this.#copies?.close();
    this.#copies = undefined;
    this.#push?.close();
    this.#push = undefined;
    this.#notifier?.close();
    this.#notifier = undefined;
  }

  /**
   * Starts notifications in the background, because the service worker that serves their code may
   * hang.
   */
  #notify(epoch: number, onlookers: UserActivity): void {
    this.#beginToNotify(epoch, onlookers).catch(() => {
      this.#device.scheduler.after(leadRetryMs, () => {
        if (this.leadsIn(epoch)) this.#notify(epoch, onlookers);
      });
    });
  }

  async #beginToNotify(epoch: number, onlookers: UserActivity): Promise<void> {
    const { link, app } = this.#options;
    const [{ Notifier: LeadingNotifier }, port] = await Promise.all([
      loadNotifier(),
      this.#device.platform.loadNotifications?.(),
    ]);
    if (port === undefined || !this.leadsIn(epoch)) return;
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
}

/** Every tab loads this, including followers. */
const loadLeader = () => import("./leader.ts");
const loadNotifier = () => import("../unread/notifier.ts");
