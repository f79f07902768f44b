/** Backs up and restores the running device. */
import type { Feature } from "../../engine/feature.ts";
import type { Backup, BackupOptions } from "../api/transfer.ts";
import { restoreErased } from "./restore-erased.ts";

const loadBackups = () => import("./backup.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    readonly backups: {
      /** Exports all of this device's data under a passphrase. Needs recovery words. */
      backUp(options: BackupOptions, secret?: string): Promise<Backup>;
      /** Restores a backup on an unused device. A wrong file or passphrase throws `CannotDecrypt`. */
      restore(file: Blob, options: BackupOptions): Promise<void>;
      /** After "storage evicted", stores this tab's keys again. Content syncs back on reopening. */
      restoreErased(): Promise<void>;
    };
  }
}

export const backupFeature: Feature = {
  name: "backup",
  tab(engine) {
    const { device, held, link, account } = engine;
    const onBackedUp = (): void => {
      for (const core of held.cores.get()) core.onBackedUp.emit();
    };
    engine.register({ close: device.tabs.on("backed up", onBackedUp) });
    return {
      backups: {
        async backUp(options, secret) {
          const { makeBackup } = await loadBackups();
          const backup = await makeBackup(device, await account.unlocked(secret), options, {
            mend: (space, replica, seq) => link.wish({ kind: "mend", space, replica, seq }),
            isAlone: (space) => (held.space(space)?.core ?? held.core(space))?.isAlone() ?? true,
          });
          device.tabs.post({ kind: "backed up" });
          onBackedUp();
          return backup;
        },
        async restore(file, options) {
          const { restoreBackup } = await loadBackups();
          await restoreBackup(device, file, options);
          await account.linked();
        },
        restoreErased: () => restoreErased(engine),
      },
    };
  },
};
