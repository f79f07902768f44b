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
  let holes = await firstHolesIn(logs, space, all);
  for (let waitedMs = 0; holes.length > 0;) {
    if (waitedMs >= (mender.isAlone(space) ? waitAloneMsMax : waitMsMax)) return false;
    for (const { replica, first } of holes) mender.mend(space, replica, first);
    await new Promise((done) => setTimeout(done, lookEveryMs));
    const left = await firstHolesIn(logs, space, holes);
    waitedMs = entriesIn(left) < entriesIn(holes) ? 0 : waitedMs + lookEveryMs;
    holes = left;
  }
  return true;
}

/** Of each stretch, what is left from its first hole on: a log is mended from the front. */
async function firstHolesIn(logs: Logs, space: SpaceTag, stretches: readonly Stretch[]) {
  const left: Stretch[] = [];
  for (const stretch of stretches) {
    const first = await firstUnreadable(logs, space, stretch);
    if (first !== undefined) left.push({ ...stretch, first });
  }
  return left;
}

async function firstUnreadable(logs: Logs, space: SpaceTag, { replica, first, last }: Stretch) {
  let seq = first;
  try {
    while (seq <= last) {
      const run = await logs.read(space, replica, seq, readBytes);
      if (run !== undefined) seq = lastSeq(run) + 1;
      else {
        // A snapshot has taken the place of its beginning meanwhile, or it was taken apart.
        const head = (await logs.heads(space)).find((each) => each.replica === replica);
        if (head === undefined || head.from <= seq) break;
        seq = head.from;
      }
    }
    return undefined;
  } catch (error) {
    if (error instanceof DamagedEntries) return seq;
    throw error;
  }
}

const entriesIn = (stretches: readonly Stretch[]): number =>
  stretches.reduce((sum, { first, last }) => sum + last - first + 1, 0);
