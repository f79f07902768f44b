/** Evicts the least recently used files of the loaded spaces, until the rest fit the budget. */
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { StoredFile } from "@skein/shared/device/file-reads.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { evictableFiles, isBudgeted, relayKeepsFiles } from "./eviction-rules.ts";
import { freeFiles } from "./free-files.ts";
import { readStorageSettings, type StorageSettings } from "./storage-settings-api.ts";
import { bytesOfFiles } from "./storage-usage-api.ts";

/** A file that was used this recently stays. Views renew the use of open files (used-files.ts). */
const defaultGraceMs = 3_600_000;

interface Candidate extends StoredFile {
  readonly space: LedSpace;
}

export async function enforceBudget(leader: LeaderTab): Promise<void> {
  const { kv, env, platform } = leader.device;
  // A peer keeps everything, and any command or program may be running in a peer's folder.
  if (platform.keepsFiles === true || platform.traits?.includes("program") === true) return;
  const settings = await readStorageSettings(kv);
  const candidates = await candidatesIn([...leader.spaces.all.values()], settings);
  let excessBytes = bytesOfFiles(candidates) - settings.budgetBytes;
  const usedBeforeMs = env.clock.now() - (platform.fileGraceMs ?? defaultGraceMs);
  const queue = candidates.filter(({ atMs }) => atMs < usedBeforeMs);
  queue.sort((a, b) => a.atMs - b.atMs);
  // The relay may lack some, and newer ones then take their place.
  while (excessBytes > 0 && queue.length > 0 && !leader.isClosed) {
    const oldest = queue.splice(0, countToCover(queue, excessBytes));
    for (const [space, files] of Map.groupBy(oldest, (each) => each.space))
      excessBytes -= await evict(space, files, settings, usedBeforeMs);
  }
}

/** Returns none if the files certainly fit. */
async function candidatesIn(
  all: readonly LedSpace[],
  settings: StorageSettings,
): Promise<Candidate[]> {
  // A device that is behind may not know that its user is an owner, or that an author has left.
  const spaces = all.filter(
    ({ core, files }) => isBudgeted(core, settings) && files.keeper.isInSync,
  );
  const stored = await Promise.all(spaces.map(({ files }) => files.keeper.shelf.all()));
  if (bytesOfFiles(stored.flat()) <= settings.budgetBytes) return [];
  const candidates: Candidate[][] = [];
  for (const space of spaces) {
    const files = await evictableFiles(space.core, settings);
    if (files.length > 0 && (await relayKeepsFiles(space.core)))
      candidates.push(files.map((file) => ({ ...file, space })));
  }
  return candidates.flat();
}

/** The number of leading files that make up `bytes`, or of all files. */
function countToCover(files: readonly StoredFile[], bytes: number): number {
  let count = 0;
  let covered = 0;
  for (const { object } of files) {
    if (covered >= bytes) break;
    covered += object.size;
    count++;
  }
  return count;
}

/** Returns the bytes that it has freed. */
async function evict(
  space: LedSpace,
  files: readonly StoredFile[],
  settings: StorageSettings,
  usedBeforeMs: number,
): Promise<number> {
  const { core } = space;
  const freed = await freeFiles(
    space,
    files.map(({ object }) => object),
    // Either may have changed while the relay was asked.
    ({ atMs }) => atMs < usedBeforeMs && isBudgeted(core, settings),
  );
  const names = new Set(freed);
  return bytesOfFiles(files.filter(({ object }) => names.has(nameOfObject(object))));
}
