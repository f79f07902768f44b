/** Finds the lists of an import before anything is added. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Roster } from "../chat/roster.ts";
import type { Sheet } from "./sheet-files.ts";
import type { Vault } from "./vault-file.ts";
import { VaultReader } from "./vault-reader.ts";

/** Rejects with `Unreadable` if a CSV file cannot be a list. */
export async function previewSheets(
  vault: Vault,
  roster: Roster,
  signal: AbortSignal,
): Promise<readonly Sheet[]> {
  if (!vault.files.some(({ path }) => /\.[ct]sv$/iu.test(path))) return [];
  const reader = new VaultReader(() => "" as DocumentId, signal, true);
  await reader.open(vault, { roster });
  return reader.sheets;
}
