/**
 * The retention policy for note versions: all from the last day, then the last of each hour, day,
 * week and month as they get older. Named versions are not passed in, and are kept forever.
 */

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;

/** From `ageMs` on, one version is kept per `everyMs`. */
const schedule = [
  { ageMs: 730 * dayMs, everyMs: 28 * dayMs },
  { ageMs: 60 * dayMs, everyMs: 7 * dayMs },
  { ageMs: 7 * dayMs, everyMs: dayMs },
  { ageMs: dayMs, everyMs: hourMs },
] as const;

/** The limit for all versions of one note, so that a long note's history does not fill the disk. */
export const versionBytesMax = 16_000_000;

export interface Kept {
  readonly toMs: number;
  readonly bytes: number;
}

/**
 * Returns the indexes of the versions to delete. The newest always stays, and so does the one at
 * `pinned` unless space runs out.
 */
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

/** Only one version per slot is kept. Each version from the last day has its own slot. */
function slotOf(toMs: number, nowMs: number): string | symbol {
  const step = schedule.find(({ ageMs }) => nowMs - toMs >= ageMs);
  return step === undefined ? Symbol("own") : `${step.everyMs} ${Math.floor(toMs / step.everyMs)}`;
}
