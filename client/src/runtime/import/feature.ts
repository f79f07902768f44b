/** Imports notes and messages, and copies spaces. */
import type { Feature } from "../../engine/feature.ts";
import type { Space } from "../../engine/space.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import type { CopiedSpace, ImportOptions, ImportReport, MessageImport } from "../api/transfer.ts";

declare module "../../engine/engine.ts" {
  interface Engine {
    /**
     * A new space with the notes and open channels of `source`. Rejects with `ExportRefused` while
     * that is syncing.
     */
    copySpace(source: Space, name: string): Promise<CopiedSpace>;
  }
}

declare module "../../engine/space.ts" {
  interface Space {
    /**
     * Imports notes with their folders, links and files. If aborted, it trashes the partial import
     * and rejects with the signal's reason. On a storage error it rejects and leaves the partial
     * import in its folder.
     */
    importNotes(vault: Vault, options: ImportOptions): Promise<ImportReport>;
    /** Posts them as this member, marked as imported. Rejects like `importNotes`. */
    importMessages(job: MessageImport): Promise<void>;
  }
}

export const importingFeature: Feature = {
  name: "import",
  tab: (engine) => ({
    copySpace: async (source, name) =>
      (await import("./copy-space.ts")).copySpace(engine, source, name),
  }),
  space: (space) => ({
    async importNotes(vault, options) {
      const { importVault } = await import("./import-vault.ts");
      const { core, catalog, notes, peers } = space;
      const place = { core, catalog, notes: notes.loaded, files: await space.files(), peers };
      return importVault(place, vault, options);
    },
    async importMessages(job) {
      const { importMessages } = await import("./import-messages.ts");
      return importMessages(space.core, await space.files(), job);
    },
  }),
};
