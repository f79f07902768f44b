/** Tells background work when the user has left this tab alone for a while. */
import { watchInput } from "./last-input.ts";

const quietMs = 2_000;

export interface IdleWatch {
  /** Resolves when there has been no input for two seconds. */
  untilIdle(): Promise<void>;
  close(): void;
}

/** Its creation counts as input. Undefined outside a browser page. */
export function watchIdle(): IdleWatch | undefined {
  if (typeof document === "undefined") return undefined;
  const stop = new AbortController();
  const idleMs = watchInput(stop.signal);
  return {
    async untilIdle() {
      while (idleMs() < quietMs) await new Promise((done) => setTimeout(done, quietMs - idleMs()));
    },
    close: () => stop.abort(),
  };
}
