/**
 * Keeps notes and the catalog fast to open. When a document's list of updates since its last
 * snapshot (its tail) grows long, the leader tab replaces it with a snapshot, one document at a
 * time and well after startup. The logs are not changed. Another tab that has the note open merges
 * the snapshot on its next read.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { schedulerOf } from "../core/device.ts";

const firstAfterMs = 10_000;
const intervalMs = 60_000;

export interface CompactionOptions {
  readonly core: SpaceCore;
  readonly catalog: SpaceCatalog;
  readonly leaderEpoch: number;
  /** How far the user has read in a note. */
  readonly readMark: (note: DocumentId) => VersionVector;
  readonly onFenced: () => void;
}

/** Returns a function that stops compaction. */
export function compactWhileLeading(options: CompactionOptions): () => void {
  const { device, tag } = options.core;
  const timer = schedulerOf(device).timer();
  let isStopped = false;
  const schedule = (afterMs: number) => {
    timer.start(afterMs, () => {
      compactLongTails(options, () => isStopped)
        .catch((error: unknown) => device.troubles.storage(`compaction ${tag}`, error))
        .finally(() => {
          if (!isStopped) schedule(intervalMs);
        });
    });
  };
  schedule(firstAfterMs);
  return () => {
    isStopped = true;
    timer.cancel();
    device.troubles.storage(`compaction ${tag}`, undefined);
  };
}

/** Returns the documents whose tails were replaced. */
export async function compactLongTails(
  { core, catalog, leaderEpoch, readMark, onFenced }: CompactionOptions,
  shouldStop: () => boolean,
): Promise<readonly DocumentId[]> {
  const { device, tag, documents } = core;
  const compacted: DocumentId[] = [];
  for (const { document, wantsSnapshot } of await device.models.tails(tag)) {
    if (!wantsSnapshot) continue;
    await device.typing.longPause();
    if (shouldStop()) break;
    if (core.rules.deletions.erased.get().has(document)) continue;
    // Store the version history first, because it is derived from the updates that are about to be
    // replaced.
    if (document !== documents.catalog) {
      const { storeNoteHistory } = await import("./past.ts");
      await storeNoteHistory(core, document, readMark(document));
    }
    if (shouldStop()) break;
    const snapshot =
      document === documents.catalog
        ? await catalog.snapshot()
        : await (await import("./note-snapshot.ts")).noteSnapshot(core, document);
    if (shouldStop()) break;
    // A document with edits that are not in a log yet cannot be snapshotted. A later run handles
    // it.
    if (snapshot === undefined) continue;
    const { bytes, upTo } = snapshot;
    const outcome = await device.store.replaceTail(tag, leaderEpoch, document, bytes, upTo);
    if (outcome === "fenced") {
      onFenced();
      break;
    }
    if (outcome === "applied") compacted.push(document);
  }
  device.troubles.storage(`compaction ${tag}`, undefined);
  return compacted;
}
