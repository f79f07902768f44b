/** Creates the engine's services that run once in every tab, for the whole device. */
import { relayName } from "../../transport/address.ts";
import { AttentionReporter } from "../core/attention-reporter.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import type { EngineDevice } from "../core/engine-device.ts";
import type { EngineLink } from "../core/engine-link.ts";
import { NetworkSettings } from "../core/network-settings.ts";
import { StorageWatch } from "../core/storage-state.ts";
import { Account } from "../devices/account.ts";
import { Joining } from "../spaces/joining.ts";
import { TabLifecycle } from "../spaces/tab-lifecycle.ts";
import { addWorkSource } from "../core/pending-work.ts";
import { tabWork } from "../spaces/sync-work.ts";
import type { ManagedSpace, OpenSpaces, OpenSpacesOptions } from "../spaces/open-spaces.ts";
import type { EngineRole, EngineRoleOptions } from "./engine-role.ts";
import type { Network } from "../api/sync.ts";

/** `tab` is complete only by the time that a space opens. */
type NewHeld<Held, Link> = (
  options: Omit<OpenSpacesOptions<never>, "newSpace">,
  tab: { readonly link: Link; readonly attention: AttentionReporter },
) => Held;

export abstract class EngineTab<
  Held extends OpenSpaces<ManagedSpace> = OpenSpaces<ManagedSpace>,
  Link extends EngineLink = EngineLink,
> {
  abstract readonly role: EngineRole;
  readonly device: EngineDevice;
  readonly settingsRecord: DeviceSettingsRecord;
  readonly storage: StorageWatch;
  readonly link: Link;
  readonly held: Held;
  readonly attention: AttentionReporter;
  readonly account: Account;
  readonly network: NetworkSettings;
  readonly joining: Joining;
  readonly lifecycle: TabLifecycle;
  readonly #registered: { close(): void }[] = [];

  constructor(
    device: EngineDevice,
    Link: new (device: EngineDevice, network: Network) => Link,
    newHeld: NewHeld<Held, Link>,
  ) {
    this.device = device;
    this.settingsRecord = new DeviceSettingsRecord(device.kv);
    this.storage = new StorageWatch(device.platform, device.name);
    this.link = new Link(device, { kind: "connecting", relay: relayName(device.relay) });
    this.held = newHeld(
      {
        device,
        me: () => this.account.current,
        status: this.link.status,
        onOpened: () => this.attention.say(),
      },
      this,
    );
    this.attention = new AttentionReporter(
      this.link,
      device.platform.page,
      () => this.held.all.get().map(({ tag }) => tag),
      device.scheduler,
    );
    const { held, link } = this;
    this.account = new Account(device, held, link, this.storage);
    this.network = new NetworkSettings(this.settingsRecord, link);
    this.joining = new Joining(device, held, this.account);
    this.lifecycle = this.register(new TabLifecycle(this));
    addWorkSource(device, () => tabWork(device, held, link));
  }

  protected get roleOptions(): EngineRoleOptions {
    return {
      device: this.device,
      spaces: this.held,
      link: this.link,
      attention: this.attention,
      settings: this.settingsRecord,
      offline: this.network.offline,
      relayOnly: this.network.relayOnly,
    };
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
    this.device.scheduler.close();
  }

  /** Closes the service with the tab. */
  register<Service extends { close(): void }>(service: Service): Service {
    this.#registered.push(service);
    return service;
  }
}
