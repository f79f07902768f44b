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
  "no backup": "This file is not a Skein backup.",
  "newer version": "This backup is from a newer version of Skein. Reload the page to update.",
  "wrong passphrase": "Incorrect passphrase.",
  damaged: "The file is damaged or incomplete. Try another copy.",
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
  return `This backup is incomplete. Part of the history of ${namesInWords([...names])} is damaged on this device and has not been recovered yet. Keep your earlier backups, and back up again when a device with that history is online.`;
}
