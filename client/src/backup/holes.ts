/**
 * A disk's damage shows only when a log is read, and most entries are never read again. So a backup reads them all
 * first: it is made for the day on which there is no other copy.
 */
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import type { LogStore } from "@skein/shared/log/store.ts";

type Logs = Pick<LogStore, "heads" | "read">;

const readBytes = 1_048_576;
const lookEveryMs = 250;
/** A second copy is in its place at once, and a relay answers within seconds. */
const looksInVainMax = 12;

/** Entries of a log that cannot be read. */
export type Hole = Pick<DamagedEntries, "replica" | "first" | "last">;

/**
 * Whether all logs of the space can be read, after waiting for as long as they are being mended.
 * @param mend is told of what is left, again and again: the tab that does it may change.
 */
export async function isWholeOrMended(
  logs: Logs,
  space: SpaceTag,
  mend: (hole: Hole) => void,
): Promise<boolean> {
  const whole = (await logs.heads(space)).map(({ replica, from, to }) => ({
    ...{ replica, first: from, last: to },
  }));
  let holes = await holesIn(logs, space, whole);
  for (let inVain = 0; holes.length > 0 && inVain < looksInVainMax;) {
    holes.forEach((hole) => mend(hole));
    await new Promise((done) => setTimeout(done, lookEveryMs));
    const left = await holesIn(logs, space, holes);
    inVain = entriesIn(left) < entriesIn(holes) ? 0 : inVain + 1;
    holes = left;
  }
  return holes.length === 0;
}

async function holesIn(logs: Logs, space: SpaceTag, ranges: readonly Hole[]): Promise<Hole[]> {
  const holes: Hole[] = [];
  for (const { replica, first, last } of ranges) {
    for (let seq = first; seq <= last;) {
      const read = await readOn(logs, space, replica, seq);
      // A snapshot has taken their place meanwhile.
      if (read === undefined) break;
      if (typeof read !== "number") holes.push(read);
      seq = Math.max(seq, typeof read === "number" ? read : read.last) + 1;
    }
  }
  return holes;
}

/** The last seq that could be read from there on, or the hole that it is in. */
async function readOn(logs: Logs, space: SpaceTag, replica: ReplicaId, seq: number) {
  try {
    const run = await logs.read(space, replica, seq, readBytes);
    return run && lastSeq(run);
  } catch (error) {
    if (error instanceof DamagedEntries) return error;
    throw error;
  }
}

const entriesIn = (holes: readonly Hole[]): number =>
  holes.reduce((sum, { first, last }) => sum + last - first + 1, 0);
