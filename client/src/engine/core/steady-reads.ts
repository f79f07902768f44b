/**
 * Keeps a tab's exports, folder syncs and SDK reads apart from a rewind (members/late-entries.ts).
 * While it applies the logs again, they would find an empty or outdated space.
 */
import type { SpaceCore } from "./space-core.ts";

interface Turns {
  readonly reads: Set<Promise<unknown>>;
  rewind: Promise<unknown>;
}

const turnsByCore = new WeakMap<SpaceCore, Turns>();

function turnsOf(core: SpaceCore): Turns {
  const turns = turnsByCore.get(core) ?? { reads: new Set(), rewind: Promise.resolve() };
  turnsByCore.set(core, turns);
  return turns;
}

/** Runs `read` after the current rewind, and before the next. Reads can overlap and nest. */
export function steadyRead<Result>(core: SpaceCore, read: () => Promise<Result>): Promise<Result> {
  const { reads, rewind } = turnsOf(core);
  const reading: Promise<Result> = rewind.then(read).finally(() => reads.delete(reading));
  reads.add(reading);
  return reading;
}

/** Runs `rewind`, which must not reject, once no read is in progress. */
export async function betweenReads(core: SpaceCore, rewind: () => Promise<void>): Promise<void> {
  const turns = turnsOf(core);
  while (turns.reads.size > 0) await Promise.allSettled(turns.reads);
  turns.rewind = turns.rewind.then(rewind);
  await turns.rewind;
}
