/** Why a backup could not be opened, or is not whole. */
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import type { SealedFault } from "../../model/backup/sealed-file.ts";
import { namesInWords } from "../../model/text/list-words.ts";
import type { Backup } from "../../runtime/api/transfer.ts";

const unnamedWords: Readonly<Partial<Record<SpaceKind, string>>> = {
  personal: "your settings",
  direct: "a direct conversation",
};

const faultWords: Readonly<Record<SealedFault, string>> = {
  "no backup": "This file is no backup of Skein.",
  "newer version": "A newer version of Skein has made this backup. Reload the page to update.",
  "wrong passphrase": "This passphrase does not open it.",
  damaged: "The file is damaged, or a part of it is missing. Look for another copy.",
};

/** Undefined for what is no fault of the file. */
export function faultOf(error: unknown): string | undefined {
  if (!(error instanceof Error) || !("fault" in error)) return undefined;
  return faultWords[error.fault as SealedFault];
}

/** Undefined for a backup that is whole. */
export function damageWords({ damaged }: Pick<Backup, "damaged">): string | undefined {
  if (damaged.length === 0) return undefined;
  const names = new Set(damaged.map(({ kind, name }) => unnamedWords[kind] ?? `“${name}”`));
  return `This backup is not whole. A part of the history of ${namesInWords([...names])} is damaged on this device, and no relay or other device has given it back. Keep your earlier backups, and make another one when a device that has it is in reach.`;
}
