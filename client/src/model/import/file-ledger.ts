/** Ensures that no reader drops a file silently: whatever it neither uses nor explains is reported. */
import type { LeftOut, VaultFile } from "./vault-file.ts";

export class FileLedger {
  /** By `open`, which identifies a file after a reader has renamed it, and where two files have one path. */
  readonly #unused: Map<VaultFile["open"], string>;
  readonly #reasons = new Map<VaultFile["open"], string>();

  constructor(files: readonly VaultFile[]) {
    this.#unused = new Map(files.map(({ open, path }) => [open, path]));
  }

  /** Its content is imported or passed on, or the reader has reported it. */
  readonly use = ({ open }: VaultFile): void => {
    this.#unused.delete(open);
  };

  /** Has no effect on a file that is also used. */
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
