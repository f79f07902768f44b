/** Interface text that explains why a backup cannot be opened or is incomplete. */
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import { t } from "../../language/t.ts";
import type { EncryptedFault } from "../../engine/api/encrypted-file.ts";
import { formatNames } from "../../language/formatting.ts";
import type { Backup } from "../../runtime/api/transfer.ts";

const unnamedSpaceLabels: Readonly<Partial<Record<SpaceKind, string>>> = {
  personal: t("your settings", { context: "name of a space in a backup" }),
  direct: t("a direct conversation", { context: "name of a space in a backup" }),
};

const faultMessages: Readonly<Record<EncryptedFault, string>> = {
  "no backup": t("This file is not a Skein backup."),
  "newer version": t("This backup is from a newer version of Skein. Reload the page to update."),
  "wrong passphrase": t("Incorrect passphrase."),
  damaged: t("The file is damaged or incomplete. Try another copy."),
};

/** Returns undefined if the error was not caused by the file. */
export function faultOf(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("fault" in error)) return undefined;
  return faultMessages[error.fault as EncryptedFault];
}

/** Returns undefined if the backup is complete. */
export function backupDamageText({ damaged }: Pick<Backup, "damaged">): string | undefined {
  if (damaged.length === 0) return undefined;
  return t(
    "This backup is incomplete. Part of the history of {spaces} is damaged on this device and has not been recovered yet. Keep your earlier backups, and back up again when a device with that history is online.",
    { spaces: namesOf(damaged) },
  );
}

/** Returns undefined if the backup has every attachment. */
export function lackingFilesText({ lackingFiles }: Backup): string | undefined {
  if (lackingFiles.length === 0) return undefined;
  return t(
    "Some files of {spaces} are not on this device, so this backup lacks them. To include them, turn on “Keep offline” under “Storage on this device”, and back up again.",
    { spaces: namesOf(lackingFiles) },
  );
}

function namesOf(spaces: Backup["damaged"]): string {
  const names = spaces.map(
    ({ kind, name, title }) => title ?? unnamedSpaceLabels[kind] ?? t("“{name}”", { name }),
  );
  return formatNames([...new Set(names)]);
}
