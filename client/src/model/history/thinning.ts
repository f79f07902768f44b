/**
 * Which versions of a note are kept: all of the last day, then the last one of each hour, day, week and month,
 * the older the fewer. Named versions are no concern of this: they stay for ever.
 */

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** From that age on, one in so long. */
const schedule = [
  { ageMs: 730 * dayMs, everyMs: 28 * dayMs },
  { ageMs: 60 * dayMs, everyMs: 7 * dayMs },
  { ageMs: 7 * dayMs, everyMs: dayMs },
  { ageMs: dayMs, everyMs: hourMs },
] as const;

/** Of one note, so that a long one does not fill a disk with its past. */
export const versionBytesMax = 16_000_000;

export interface Kept {
  readonly toMs: number;
  readonly bytes: number;
}

/** The places of those that go. The newest always stays, and so does the one at `pinned` unless space runs out. */
export function thinned(
  versions: readonly Kept[],
  nowMs: number,
  pinned = -1,
): ReadonlySet<number> {
  const gone = new Set<number>();
  for (const [at, { toMs }] of versions.slice(0, -1).entries()) {
    const next = versions[at + 1];
    if (next !== undefined && slotOf(toMs, nowMs) === slotOf(next.toMs, nowMs)) gone.add(at);
  }
  gone.delete(pinned);
  let bytes = versions.reduce((sum, each, at) => sum + (gone.has(at) ? 0 : each.bytes), 0);
  for (const [at, each] of versions.slice(0, -1).entries()) {
    if (bytes <= versionBytesMax) break;
    if (gone.has(at)) continue;
    gone.add(at);
    bytes -= each.bytes;
  }
  return gone;
}

/** Those in one slot are there for one another. Each of the last day has its own. */
function slotOf(toMs: number, nowMs: number): string | symbol {
  const step = schedule.find(({ ageMs }) => nowMs - toMs >= ageMs);
  return step === undefined ? Symbol("own") : `${step.everyMs} ${Math.floor(toMs / step.everyMs)}`;
}
