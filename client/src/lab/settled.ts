/**
 * Returns a function that yields to the event loop, so it resolves after all pending microtasks. It
 * prefers `scheduler.yield`: a message channel costs twice as much, and a timer a hundred times.
 */
export function newSettled(): () => Promise<void> {
  if ("scheduler" in globalThis && "yield" in scheduler) return () => scheduler.yield();
  const { port1, port2 } = new MessageChannel();
  let resolve: (() => void) | undefined;
  port1.onmessage = () => resolve?.();
  return () =>
    new Promise((done) => {
      resolve = done;
      port2.postMessage(undefined);
    });
}
