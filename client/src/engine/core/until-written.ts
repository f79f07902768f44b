/** Waits for pending writes before a space or the page is closed. */
import type { SpaceCore } from "./space-core.ts";
import { Scheduler } from "../../platform/scheduler.ts";

const noteFlushMs = 600;
const pollMs = 100;

/**
 * Resolves once all user input is on disk, or after `msMax`. A note flushes typed text with a short
 * delay (`shared/note/note-session.ts`), so this waits for that first.
 */
export async function untilWritten(
  cores: readonly SpaceCore[],
  msMax: number,
  scheduler = new Scheduler(),
): Promise<void> {
  await scheduler.sleep(noteFlushMs);
  await scheduler.poll(pollMs, () => !cores.some(({ pending }) => pending > 0), msMax);
}
