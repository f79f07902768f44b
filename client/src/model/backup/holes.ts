/**
 * A disk's damage shows only when a log is read, and most entries are never read again. So a backup reads them all
 * first: it is made for the day on which there is no other copy.
 */
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import type { LogStore } from "@skein/shared/log/store.ts";

type Logs = Pick<LogStore, "heads" | "read">;
type Stretch = Pick<DamagedEntries, "replica" | "first" | "last">;

/** The tab that leads, whichever that is. */
export interface Mender {
  /** Has it bring again what cannot be read there. */
  mend(space: SpaceTag, log: ReplicaId, seq: number): void;
  isAlone(space: SpaceTag): boolean;
}

const readBytes = 1_048_576;
const lookEveryMs = 250;
/** Without progress. Who does not answer is waited for ten seconds, then another is asked (sync/questions.ts). */
const waitMsMax = 15_000;
/** Nothing can come then but the second copies of own entries. */
const waitAloneMsMax = 2_000;

/** Whether all logs of the space can be read, after waiting for as long as they are being mended. */
export async function isWholeOrMended(
  logs: Logs,
  space: SpaceTag,
  mender: Mender,
): Promise<boolean> {
  const heads = await logs.heads(space);
  const all = heads.map(({ replica, from, to }) => ({ replica, first: from, last: to }));
  let holes = await holesIn(logs, space, all);
  for (let waitedMs = 0; holes.length > 0;) {
    if (waitedMs >= (mender.isAlone(space) ? waitAloneMsMax : waitMsMax)) return false;
    for (const { replica, first } of holes) mender.mend(space, replica, first);
    await new Promise((done) => setTimeout(done, lookEveryMs));
    const left = await holesIn(logs, space, holes);
    waitedMs = entriesIn(left) < entriesIn(holes) ? 0 : waitedMs + lookEveryMs;
    holes = left;
  }
  return true;
}

/** Those that touch are one: a log is mended from the front, and each is asked for again and again. */
async function holesIn(logs: Logs, space: SpaceTag, stretches: readonly Stretch[]) {
  const holes: Stretch[] = [];
  for (const { replica, first, last } of stretches) {
    for (let seq = first; seq <= last;) {
      try {
        seq = await readOn(logs, space, replica, seq);
      } catch (error) {
        if (!(error instanceof DamagedEntries)) throw error;
        const before = holes.at(-1);
        const isJoined = before?.replica === replica && before.last === seq - 1;
        if (isJoined) holes.pop();
        const end = Math.max(seq, error.last);
        holes.push({ replica, first: isJoined ? before.first : seq, last: end });
        seq = end + 1;
      }
    }
  }
  return holes;
}

/** Resolves with the next seq to read; infinite where the log has no more. */
async function readOn(logs: Logs, space: SpaceTag, replica: ReplicaId, seq: number) {
  const run = await logs.read(space, replica, seq, readBytes);
  if (run !== undefined) return lastSeq(run) + 1;
  // A snapshot has taken the place of its beginning meanwhile, or it was taken apart.
  const head = (await logs.heads(space)).find((each) => each.replica === replica);
  return head !== undefined && head.from > seq ? head.from : Number.POSITIVE_INFINITY;
}

const entriesIn = (stretches: readonly Stretch[]): number =>
  stretches.reduce((sum, { first, last }) => sum + last - first + 1, 0);
