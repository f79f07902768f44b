/** Adds the app's services that run once per tab, for the whole device. */
import { nested } from "../../platform/observable.ts";
import type { App } from "../api/app.ts";
import { DeviceBackups } from "../backup/device-backups.ts";
import type { Device } from "../app-core/device.ts";
import type { DeviceLock } from "../lock/device-lock.ts";
import { checkSignOutOnReturn } from "../lock/sign-out-check.ts";
import { HeldSpaces } from "./held-spaces.ts";
import { LiveSpace } from "./space.ts";
import { TabRole } from "./tab-role.ts";
import { EngineTab } from "../../engine/leader/engine-tab.ts";
import { LeaderLink } from "../app-core/leader-link.ts";

export class AppServices extends EngineTab<HeldSpaces, LeaderLink> {
  declare readonly device: Device;
  readonly backups: DeviceBackups;
  readonly role: TabRole;

  constructor(app: App, device: Device, lock: DeviceLock) {
    super(device, LeaderLink, (options, tab) => {
      const held: HeldSpaces = new HeldSpaces({
        ...options,
        device,
        newSpace: (core, listed) =>
          new LiveSpace(
            core,
            tab.link,
            tab.attention,
            app,
            settings,
            listed,
            held.personal,
            async (tag) => {
              await held.whole;
              return held.space(tag);
            },
          ),
      });
      const settings = nested(held.personal, (personal) => personal?.all);
      return held;
    });
    const { held, link } = this;
    this.backups = new DeviceBackups(device, held, link, this.account, lock, this.network);
    this.role = new TabRole({
      ...this.roleOptions,
      device,
      app,
      spaces: held,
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
    this.register(checkSignOutOnReturn(this, lock));
  }
}
