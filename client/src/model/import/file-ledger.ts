/** Tracks the files of an import, so that any that is neither used nor explained is reported. */
import type { LeftOut, VaultFile } from "./vault-file.ts";

export class FileLedger {
  /** Keyed by `open`, which identifies a file even if it is renamed or shares its path. */
  readonly #unused: Map<VaultFile["open"], string>;
  readonly #reasons = new Map<VaultFile["open"], string>();

  constructor(files: readonly VaultFile[]) {
    this.#unused = new Map(files.map(({ open, path }) => [open, path]));
  }

  /** Marks a file as handled: imported, passed on or already reported. */
  readonly use = ({ open }: VaultFile): void => {
    this.#unused.delete(open);
  };

  /** Records why a file is left out. Has no effect on a file that is also used. */
  readonly skip = ({ open }: VaultFile, reason: string): void => {
    this.#reasons.set(open, reason);
  };

  leftOut(defaultReason: string): LeftOut[] {
    return Array.from(this.#unused, ([open, path]) => ({
      path,
      reason: this.#reasons.get(open) ?? defaultReason,
    }));
  }
}
