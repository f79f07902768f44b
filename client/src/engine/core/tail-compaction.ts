/**
 * Keeps documents fast to open. When a document's list of updates since its last snapshot (its tail)
 * grows long, the leader tab replaces it with a snapshot, one document at a time. The logs are not
 * changed. Another tab that has the document open merges the snapshot on its next read.
 */
import { type Snapshot, tailBytesMax } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";
import { addUpkeep, onUpdateBytes } from "./upkeep.ts";

const firstAfterMs = 10_000;
const intervalMs = 60_000;
const soonMs = 500;

export interface TailCompaction {
  readonly core: SpaceCore;
  readonly leaderEpoch: number;
  readonly onFenced: () => void;
  /** Connected documents are also compacted soon after they grow, and before a program closes. */
  readonly hasDocuments: () => Promise<boolean>;
  /** Undefined leaves the document for a later run. */
  readonly snapshotOf: (
    document: DocumentId,
    shouldStop: () => boolean,
  ) => Promise<Pick<Snapshot, "bytes" | "upTo"> | undefined>;
  /** Called after each run, even if no tail was due. */
  readonly afterRun?: () => Promise<void>;
}

/** Returns a function that stops compaction. */
export function startCompaction(options: TailCompaction): () => void {
  const { core, hasDocuments } = options;
  const { device, tag } = core;
  const [timer, soon] = [device.scheduler.timer(), device.scheduler.timer()];
  let isStopped = false;
  let running: Promise<unknown> = Promise.resolve();
  /** Undefined until the first update, because a tail may have grown over many short visits. */
  let addedBytes: number | undefined;
  const run = (): Promise<unknown> =>
    (running = running
      .then(() => (isStopped ? [] : compactTails(options, () => isStopped)))
      .catch((error: unknown) => device.troubles.storage(`compaction ${tag}`, error)));
  const runEarly = async (): Promise<unknown> =>
    addedBytes !== undefined && (await hasDocuments().catch(() => false)) && run();
  const schedule = (afterMs: number): void => {
    if (!isStopped) timer.start(afterMs, () => void run().then(() => schedule(intervalMs)));
  };
  schedule(firstAfterMs);
  const stops = [
    addUpkeep(core, runEarly),
    onUpdateBytes(core, (bytes) => {
      addedBytes = (addedBytes ?? tailBytesMax) + bytes;
      if (addedBytes < tailBytesMax || soon.isSet) return;
      addedBytes = 0;
      soon.start(soonMs, () => void runEarly());
    }),
  ];
  return () => {
    isStopped = true;
    timer.cancel();
    soon.cancel();
    for (const stop of stops) stop();
    device.troubles.storage(`compaction ${tag}`, undefined);
  };
}

/** Returns the documents whose tails were replaced. */
export async function compactTails(
  { core: { device, tag }, leaderEpoch, onFenced, snapshotOf, afterRun }: TailCompaction,
  shouldStop: () => boolean,
): Promise<readonly DocumentId[]> {
  const compacted: DocumentId[] = [];
  for (const { document, wantsSnapshot } of await device.models.tails(tag)) {
    if (!wantsSnapshot) continue;
    await device.typing.longPause();
    if (shouldStop()) break;
    const snapshot = await snapshotOf(document, shouldStop);
    if (shouldStop()) break;
    if (snapshot === undefined) continue;
    const { bytes, upTo } = snapshot;
    const outcome = await device.store.replaceTail(tag, leaderEpoch, document, bytes, upTo);
    if (outcome === "fenced") {
      onFenced();
      break;
    }
    if (outcome === "applied") compacted.push(document);
  }
  if (!shouldStop()) await afterRun?.();
  device.troubles.storage(`compaction ${tag}`, undefined);
  return compacted;
}
