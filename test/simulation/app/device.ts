/** A simulated device: a browser profile, its open tabs, and its connection to the relay. */
import type { Engine } from "@skein/client/engine/engine.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import type { Browser, Tab } from "../../support/app-world.ts";
import type { CopiedKeys } from "../../support/copied-keys.ts";
import type { Person } from "./model/model.ts";
import type { Network } from "./network.ts";

/** A browser with one open tab, which has no user yet. */
export interface Profile {
  readonly browser: Browser;
  readonly tab: Tab;
  readonly network: Network;
}

export class Device {
  readonly name: string;
  readonly id: DeviceId;
  readonly person: Person;
  readonly browser: Browser;
  /** Empty while the browser is closed. */
  tabs: Tab[];
  /** The user links and revokes from it, and types the recovery words if it lacks them. */
  isManaging = false;
  /** It will never be switched on again. */
  isLost = false;
  /** Keys that its user saved before leaving a space, as a modified app could. */
  savedKeys: CopiedKeys["spaces"] = [];
  readonly network: Network;

  constructor(name: string, person: Person, { browser, tab, network }: Profile) {
    const me = tab.app.me.get();
    if (me?.member !== person.id) throw new Error(`${name} does not have its user's identity.`);
    this.name = name;
    this.id = me.device;
    this.person = person;
    this.browser = browser;
    this.network = network;
    this.tabs = [tab];
  }

  /** The app in its oldest tab. */
  get app(): Engine {
    const [tab] = this.tabs;
    if (tab === undefined) throw new Error(`${this.name} has no open tab.`);
    return tab.app;
  }

  get isRunning(): boolean {
    return this.tabs.length > 0 && !this.browser.full;
  }

  async openTab(): Promise<void> {
    this.tabs.push(await this.browser.tab({ isUnattended: true }));
  }
}
