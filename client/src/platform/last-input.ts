const inputEvents = ["keydown", "pointerdown", "wheel", "touchmove"];

/** Returns a function that gives the time since the user's last input. This call counts as one. */
export function watchInput(signal?: AbortSignal): () => number {
  let inputAtMs = performance.now();
  const record = (): void => void (inputAtMs = performance.now());
  for (const type of inputEvents)
    addEventListener(type, record, { capture: true, passive: true, ...(signal && { signal }) });
  return () => performance.now() - inputAtMs;
}
