/** Tells background work when the user has left this tab alone for a while. */
const inputEvents = ["keydown", "pointerdown", "wheel", "touchmove"];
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
  let idleAtMs = 0;
  const postpone = (): void => void (idleAtMs = performance.now() + quietMs);
  postpone();
  for (const type of inputEvents)
    addEventListener(type, postpone, { capture: true, passive: true, signal: stop.signal });
  return {
    async untilIdle() {
      while (performance.now() < idleAtMs)
        await new Promise((done) => setTimeout(done, idleAtMs - performance.now()));
    },
    close: () => stop.abort(),
  };
}
