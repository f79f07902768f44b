/** Backs up and restores the running device, loading the backup code on demand. */
import type { Backup, BackupOptions } from "../api/transfer.ts";
import type { IdleConversations } from "../conversations/idle-conversations.ts";
import type { Device } from "../app-core/device.ts";
import type { LeaderLink } from "../app-core/leader-link.ts";
import type { NetworkSettings } from "../../engine/core/network-settings.ts";
import type { SpaceDirectory } from "../../engine/core/space-directory.ts";
import type { Account } from "../../engine/devices/account.ts";
import type { DeviceLock } from "../lock/device-lock.ts";
import type { OpenSpace } from "../app-core/open-space.ts";

export class DeviceBackups {
  readonly #device: Device;
  readonly #held: SpaceDirectory<OpenSpace> & { readonly idle: IdleConversations | undefined };
  readonly #link: LeaderLink;
  readonly #account: Account;
  readonly #lock: DeviceLock;
  readonly #network: NetworkSettings;

  constructor(
    device: Device,
    held: SpaceDirectory<OpenSpace> & { readonly idle: IdleConversations | undefined },
    link: LeaderLink,
    account: Account,
    lock: DeviceLock,
    network: NetworkSettings,
  ) {
    this.#device = device;
    this.#held = held;
    this.#link = link;
    this.#account = account;
    this.#lock = lock;
    this.#network = network;
  }

  async backUp(options: BackupOptions, secret?: string): Promise<Backup> {
    const { makeBackup } = await import("./backup.ts");
    const me = await this.#account.unlocked(secret);
    const backup = await makeBackup(this.#device, me, options, {
      mend: (space, replica, seq) => this.#link.wish({ kind: "mend", space, replica, seq }),
      isAlone: (space) =>
        (this.#held.space(space)?.core ?? this.#held.core(space))?.isAlone() ?? true,
    });
    this.#device.tabs.post({ kind: "backed up" });
    this.backedUp();
    return backup;
  }

  /** Called when a backup has finished, in this tab or another. */
  backedUp(): void {
    for (const core of this.#held.cores.get()) core.onBackedUp.emit();
  }

  async restore(file: Blob, options: BackupOptions): Promise<void> {
    const { restoreBackup } = await import("./backup.ts");
    await restoreBackup(this.#device, file, options);
    await this.#account.linked();
  }

  async restoreErased(): Promise<void> {
    const { restoreErased } = await import("./restore-erased.ts");
    const settings = {
      offline: this.#network.offline.get(),
      relayOnly: this.#network.relayOnly.get(),
    };
    const { cores, idle } = this.#held;
    await restoreErased(
      this.#device,
      this.#lock,
      this.#account.current,
      cores.get(),
      settings,
      idle?.all.values(),
    );
  }
}
