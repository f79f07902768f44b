/** Copies a space's notes and open channels into a new space, by exporting and importing them in one step. */
import type { Engine } from "../../engine/engine.ts";
import { t } from "../../language/t.ts";
import { readSpaceFile, spaceFileName } from "../../model/export/space-file.ts";
import { createFileDownloader } from "../api/file-downloader.ts";
import { type CopiedSpace, ExportRefused } from "../api/transfer.ts";
import type { Space } from "../../engine/space.ts";
import { createFromSaved } from "./saved-space.ts";

export async function copySpace(app: Engine, source: Space, name: string): Promise<CopiedSpace> {
  // Without a connection, the export cannot know what it lacks.
  const isOffline = source.sync.get().network.kind !== "connected";
  // Browsers keep large blobs on disk.
  const written = new Map<string, Blob>();
  const write = async (path: string, bytes: string | AsyncIterable<Uint8Array>): Promise<void> => {
    const parts: Blob[] = [];
    for await (const chunk of typeof bytes === "string" ? [bytes] : bytes)
      parts.push(new Blob([chunk.slice()]));
    written.set(path, new Blob(parts));
  };
  const { missing, isBehind } = await source.exportTo(
    { write },
    { bring: createFileDownloader(), after: (files, object) => files.free([object]) },
  );
  const file = readSpaceFile((await written.get(spaceFileName)?.text()) ?? "");
  if (typeof file === "string")
    throw new ExportRefused(t("This space cannot be copied: {detail}", { detail: file }));
  const copy = await createFromSaved(app, { ...file, name }, async (path) => written.get(path), {
    namesAuthors: true,
  });
  await copy.core.untilApplied(copy.core.head.get());
  await copy.catalog.untilCurrent();
  // An export does not record who may invite.
  if (source.ownership.get().onlyOwnersInvite) await copy.people.restrictInvites(true);
  return { tag: copy.tag, missing, isBehind: isBehind || isOffline };
}
