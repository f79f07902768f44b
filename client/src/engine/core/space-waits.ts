/**
 * Waits for log entries and downloaded snapshot parts to reach a space's read models, the database
 * rows that views render from.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";

/** The interval at which a waiter requests a snapshot part again. */
const wantAgainMs = 5_000;

export async function untilApplied(core: SpaceCore, seq: number, msMax?: number): Promise<void> {
  const isApplied = () => core.hasApplied(seq);
  if (isApplied()) return;
  core.onAwaited.emit();
  await new Promise<void>((done) => {
    const finish = () => {
      cancel?.();
      stop();
      done();
    };
    const cancel = msMax === undefined ? undefined : core.device.scheduler.deadline(msMax, finish);
    const stop = core.vector.subscribe(() => {
      if (isApplied()) finish();
    });
  });
}

/** Waits for the next snapshot part, or a change of leader: the caller must then ask again. */
export function untilFilled(
  core: SpaceCore,
  document: DocumentId,
): { readonly once: Promise<void>; readonly stop: () => void } {
  let stop = (): void => {};
  const once = new Promise<void>((done) => {
    const cleanups = [
      core.onFilled.on((filled) => {
        if (filled === document) stop();
      }),
      core.onMissed.on(() => stop()),
      // A new leader does not know what this tab is waiting for.
      core.device.scheduler.deadline(wantAgainMs, () => stop()),
    ];
    stop = () => {
      for (const each of cleanups) each();
      done();
    };
  });
  return { once, stop };
}
