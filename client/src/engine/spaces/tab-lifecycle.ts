/** Starts and stops a tab's services. Those that the first paint needs are started first. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { DatabaseEnd } from "../../storage/idb-kv.ts";
import type { DeviceSettingsRecord } from "../core/device-settings.ts";
import type { Device } from "../core/device.ts";
import type { OwnIdentity } from "../core/identity.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { NetworkSettings } from "../core/network-settings.ts";
import type { EngineDirectory } from "../core/space-directory.ts";
import type { StorageWatch } from "../core/storage-state.ts";
import type { Account } from "../devices/account.ts";
import { followTabs, applyStatus } from "./tab-updates.ts";

/** The browser's storage estimate changes slowly. */
const checkStorageEveryMs = 60_000;

interface TabServices {
  readonly device: Device;
  readonly held: EngineDirectory;
  readonly link: LeaderLink;
  readonly account: Account;
  readonly settingsRecord: DeviceSettingsRecord;
  readonly networkSettings: NetworkSettings;
  readonly storageWatch: StorageWatch;
  readonly role: {
    readonly isLeading: boolean;
    begin(durable: boolean): void;
    endSpaces(): Promise<void>;
    close(): void;
  };
}

export class TabLifecycle {
  readonly #services: TabServices;
  readonly #unsubscribers: (() => void)[] = [];
  #closed = false;

  constructor(services: TabServices) {
    this.#services = services;
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** @param isFirst whether a conversation must be open for the first paint. */
  async begin(isFirst: (conversation: SpaceTag) => boolean): Promise<void> {
    const { device, held, link, account, settingsRecord } = this.#services;
    const { networkSettings: network, storageWatch: storage } = this.#services;
    // Another tab may change the records after they are read and before this tab starts listening.
    let isChanged = false;
    const stopNoting = device.tabs.on("records", () => (isChanged = true));
    const [identity, records, settings] = await Promise.all([
      account.readIdentity(),
      held.records(),
      settingsRecord.read(),
    ]);
    account.identity.set(identity);
    network.offline.set(settings.offline);
    network.relayOnly.set(settings.relayOnly ?? false);
    if (identity === undefined) account.lookForReason(settings.signedOutAtMs);
    else storage.rememberKept();
    // Subscribe first: some spaces load long before the last one, and the leader keeps applying
    // entries meanwhile.
    this.#unsubscribers.push(...followTabs(device, held, link, network));
    await held.begin(records, isFirst);
    stopNoting();
    this.#listen();
    if (isChanged) this.#recordsChanged();
    const previewed = device.previewed && held.core(device.previewed);
    Promise.all([device.shown, held.whole, previewed?.preview?.replaced])
      .then(() => this.#joinLeaderElection(identity))
      .catch((error: unknown) => device.troubles.storage("start", error));
  }

  databaseEnded(end: DatabaseEnd): void {
    const { device, held, role } = this.#services;
    const { troubles, env } = device;
    const atMs = env.clock.now();
    this.#closed = true;
    held.stop();
    role.close();
    switch (end) {
      case "outdated":
        return troubles.raise({ kind: "update needed", atMs });
      case "erased":
        return troubles.raise({ kind: "storage evicted", atMs });
      case "lost":
        return troubles.storage("database", "the database connection was lost");
    }
  }

  close(): void {
    this.#closed = true;
    for (const undo of this.#unsubscribers) undo();
  }

  async #joinLeaderElection(identity: OwnIdentity | undefined): Promise<void> {
    const { device, held, storageWatch: storage, role } = this.#services;
    const { platform } = device;
    if (this.#closed) return;
    const { isPrivate, persistent } = await storage.look();
    if (this.#closed) return;
    // Tells peers whether this device's storage is durable. They show "Sent" based on
    // that, and a private window cannot always be detected, so it must be persistent too.
    role.begin(persistent && !isPrivate);
    const stopLooking = device.scheduler.every(checkStorageEveryMs, () => {
      if (platform.page.visible.get()) void storage.look();
      void role.endSpaces();
    });
    this.#unsubscribers.push(stopLooking);
    // The tab that created the identity was closed before it created the personal space, which
    // holds the user's settings.
    if (identity !== undefined && held.personal.get() === undefined) {
      await held.foundPersonal(identity);
    }
    await held.forgetLeft();
  }

  #listen(): void {
    const { device, held, link, role } = this.#services;
    const { visible } = device.platform.page;
    this.#unsubscribers.push(
      visible.subscribe(() => {
        if (visible.get()) link.wish({ kind: "check connection" });
      }),
      device.tabs.on("records", () => this.#recordsChanged()),
      link.status.subscribe(() => {
        void role.endSpaces();
        applyStatus(held, link.status.get(), role.isLeading);
      }),
    );
  }

  /** Another tab has written the identity or a space. */
  #recordsChanged(): void {
    const { device, account } = this.#services;
    account.readRecords().catch((error: unknown) => device.troubles.storage("records", error));
  }
}
