/** Waits for pending writes before a space or the page is closed. */
import type { SpaceCore } from "./space-core.ts";

const noteFlushMs = 600;

/**
 * Resolves once all user input is on disk, or after `msMax`. A note flushes typed text with a short
 * delay (`shared/note/note-session.ts`), so this waits for that first.
 */
export async function untilWritten(cores: readonly SpaceCore[], msMax: number): Promise<void> {
  const pauseMs = 100;
  await new Promise((done) => setTimeout(done, noteFlushMs));
  for (let ms = 0; ms < msMax && cores.some(({ pending }) => pending > 0); ms += pauseMs) {
    await new Promise((done) => setTimeout(done, pauseMs));
  }
}
