/** The app's erasure of deleted notes, which also needs their files and the catalog. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { LeaderFiles } from "../files/leader-files.ts";
import { erasedOnDevice, eraseNotes, type EraseOptions } from "./erase-notes.ts";
import { saveFirstCatalog } from "./first-catalog.ts";
import { repeatRefused } from "./refused-erasures.ts";
import { filesOf, keepSharedFiles } from "./shared-files.ts";

/** Saves what these notes received too late for their move or deletion. */
export type KeepLateEdits = (notes: readonly DocumentId[]) => Promise<void>;

interface Options extends EraseOptions {
  readonly core: SpaceCore;
  readonly files: LeaderFiles;
  readonly keepLateEdits: KeepLateEdits;
}

/** Resolves with false if it has to be tried again. */
export async function eraseNotesAndFiles(options: Options): Promise<boolean> {
  const { core, files, sessions } = options;
  const isRepeated = await repeatRefused(core, await erasedOnDevice(core), sessions);
  const isErased = await eraseNotes({
    ...options,
    async prepareFiles(documents) {
      const deleted = core.rules.deletions.byNote.get();
      const notes = documents.filter((each) => deleted.has(each) && !core.isCatalog(each));
      if (notes.length > 0) await options.keepLateEdits(notes);
      if (documents.includes(core.documents.firstCatalog)) await saveFirstCatalog(core);
      const placed = await filesOf(core, documents);
      await keepSharedFiles(core, placed);
      return () => files.dropPlaced(placed);
    },
  });
  return isRepeated && isErased;
}
