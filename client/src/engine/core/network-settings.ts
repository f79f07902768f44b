/** Stores the device's "offline" and "relay only" switches and passes them to the leader. */
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { Network } from "../api/sync.ts";
import type { DeviceSettingsRecord } from "./device-settings.ts";
import type { LeaderLink } from "./leader-link.ts";

const offlineNetwork: Network = { kind: "off" };

export class NetworkSettings {
  readonly offline = new Cell(false);
  readonly relayOnly = new Cell(false);
  readonly network: Observable<Network>;
  readonly #settingsRecord: DeviceSettingsRecord;
  readonly #link: LeaderLink;

  constructor(settingsRecord: DeviceSettingsRecord, link: LeaderLink) {
    this.#settingsRecord = settingsRecord;
    this.#link = link;
    this.network = derived([this.#link.status, this.offline], ({ network }, offline) =>
      offline ? offlineNetwork : network,
    );
  }

  async setOffline(offline: boolean): Promise<void> {
    await this.#settingsRecord.change({ offline });
    this.offline.set(offline);
    this.#link.wish({ kind: "offline", offline });
  }

  async setRelayOnly(relayOnly: boolean): Promise<void> {
    try {
      await this.#settingsRecord.change({ relayOnly });
    } finally {
      // This protects the user's address, so apply it even if it cannot be stored.
      this.relayOnly.set(relayOnly);
      this.#link.wish({ kind: "relay only", relayOnly });
    }
  }
}
