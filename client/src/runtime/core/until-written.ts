/** For whoever is about to let go of a space, or of the page. */
import type { SpaceCore } from "./space-core.ts";

const handedOnWithinMs = 600;

/**
 * Resolves once all that people wrote is on the disk. A note hands on what was typed a moment later
 * (`shared/note/note-session.ts`), so that is waited for first.
 */
export async function untilWritten(cores: readonly SpaceCore[], msMax: number): Promise<void> {
  const pauseMs = 100;
  await new Promise((done) => setTimeout(done, handedOnWithinMs));
  for (let ms = 0; ms < msMax && cores.some(({ pending }) => pending > 0); ms += pauseMs) {
    await new Promise((done) => setTimeout(done, pauseMs));
  }
}
