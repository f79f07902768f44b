/** Creates the services that run once per tab, for the whole device. */
import { nested } from "../../platform/observable.ts";
import { relayName } from "../../transport/address.ts";
import type { App } from "../api/app.ts";
import { DeviceBackups } from "../backup/device-backups.ts";
import { AttentionReporter } from "../core/attention-desk.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import { type Device, schedulerOf } from "../core/device.ts";
import { LeaderLink } from "../core/leader-link.ts";
import { NetworkSettings } from "../core/network-settings.ts";
import { StorageWatch } from "../core/storage-state.ts";
import { Account } from "../devices/account.ts";
import type { DeviceLock } from "../lock/device-lock.ts";
import { checkSignOutOnReturn } from "../lock/sign-out-check.ts";
import { Joining } from "../spaces/joining.ts";
import { TabLifecycle } from "../spaces/tab-lifecycle.ts";
import { HeldSpaces } from "./held-spaces.ts";
import { LiveSpace } from "./space.ts";
import { TabRole } from "./tab-role.ts";
import { addWorkSource } from "../core/pending-work.ts";
import { tabWork } from "../spaces/sync-work.ts";

export class AppServices {
  readonly device: Device;
  readonly settingsRecord: DeviceSettingsRecord;
  readonly storage: StorageWatch;
  readonly link: LeaderLink;
  readonly held: HeldSpaces;
  readonly attention: AttentionReporter;
  readonly account: Account;
  readonly network: NetworkSettings;
  readonly joining: Joining;
  readonly backups: DeviceBackups;
  readonly role: TabRole;
  readonly lifecycle: TabLifecycle;
  readonly #registered: { close(): void }[] = [];

  constructor(app: App, device: Device, lock: DeviceLock) {
    this.device = device;
    this.settingsRecord = new DeviceSettingsRecord(device.kv);
    this.storage = new StorageWatch(device.platform, device.name);
    this.link = new LeaderLink(device, { kind: "connecting", relay: relayName(device.relay) });
    this.held = new HeldSpaces({
      device,
      me: () => this.account.current,
      status: this.link.status,
      newSpace: (core, listed) =>
        new LiveSpace(core, this.link, this.attention, app, settings, listed, this.held.personal),
      onOpened: () => this.attention.say(),
    });
    const settings = nested(this.held.personal, (personal) => personal?.all);
    this.attention = new AttentionReporter(
      this.link,
      device.platform.page,
      () => this.held.all.get().map(({ tag }) => tag),
      schedulerOf(device),
    );
    const { held, link } = this;
    this.account = new Account(device, held, link, this.storage);
    this.network = new NetworkSettings(this.settingsRecord, link);
    this.joining = new Joining(device, held, this.account);
    this.backups = new DeviceBackups(device, held, link, this.account, lock, this.network);
    this.role = new TabRole({
      device,
      app,
      spaces: held,
      link,
      attention: this.attention,
      settings: this.settingsRecord,
      offline: this.network.offline,
      relayOnly: this.network.relayOnly,
      person: {
        me: () => this.account.current,
        called: (name) => this.account.called(name),
        reload: () => this.account.readRecords(),
        forget: () => {
          const signedOutAtMs = device.env.clock.now();
          return lock.erase((tx) => this.settingsRecord.begin(tx, { signedOutAtMs }));
        },
      },
    });
    this.lifecycle = this.#register(new TabLifecycle(this));
    this.#register(checkSignOutOnReturn(this, lock));
    addWorkSource(device, () => tabWork(device, held, link));
  }

  /** Closes the registered services in reverse order, then the spaces and the database they use. */
  close(): void {
    for (const service of this.#registered.toReversed()) service.close();
    this.attention.close();
    this.held.close();
    this.role.close();
    this.device.tabs.close();
    this.device.kv.close();
    // Last, because the services write their final state while they close.
    schedulerOf(this.device).close();
  }

  #register<Service extends { close(): void }>(service: Service): Service {
    this.#registered.push(service);
    return service;
  }
}
