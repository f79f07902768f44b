/**
 * Detects merges between a note and its copy that have only partly synced. Such a merge has two
 * halves: it writes the text in one space and the merge base in another, and these sync separately.
 * Merging again with only one half would repeat or undo the edit, so each device counts its merges
 * in both documents.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { basesOf, copyOrigin, type PairedNote } from "./note-pair.ts";

/** How long to wait for the other half, which never arrives if its device crashed. */
const otherHalfTimeoutMs = 30_000;
const waitingSince = new WeakMap<SpaceCore, Map<DocumentId, number>>();

/**
 * Call it with each half of a merge, before anything is awaited.
 * @param core the space that holds the base.
 */
export function countMerge(core: SpaceCore, copy: DocumentId, note: PairedNote): void {
  const key = `${copy}/merges/${core.replica}`;
  setCount(note, key, countOf(note, key) + 1);
}

export function awaitsOtherHalf(
  core: SpaceCore,
  copy: DocumentId,
  text: PairedNote,
  base: PairedNote,
): boolean {
  const waiting = waitingSince.get(core) ?? new Map<DocumentId, number>();
  waitingSince.set(core, waiting);
  const uneven = [...core.ownReplicas()]
    .map((replica) => `${copy}/merges/${replica}`)
    .filter((key) => countOf(text, key) !== countOf(base, key));
  const nowMs = core.device.env.clock.now();
  const sinceMs = waiting.get(copy) ?? nowMs;
  if (uneven.length > 0 && Math.abs(nowMs - sinceMs) < otherHalfTimeoutMs) {
    waiting.set(copy, sinceMs);
    return true;
  }
  waiting.delete(copy);
  for (const key of uneven) setCount(base, key, countOf(text, key));
  return false;
}

function countOf({ doc }: PairedNote, key: string): number {
  const count = basesOf(doc).get(key);
  return Number.isSafeInteger(count) ? (count as number) : 0;
}

function setCount({ doc }: PairedNote, key: string, count: number): void {
  doc.transact(() => basesOf(doc).set(key, count), copyOrigin);
}
