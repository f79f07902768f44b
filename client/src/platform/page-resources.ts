/** Web Locks and channels that a page gives up when it enters the back/forward cache. WebKit would let it keep them. */

/** Releases held locks, withdraws waiting requests and grants no more. Their promises never settle. */
export function locksUntil(left: AbortSignal, locks: LockManager): LockManager {
  type Body = (lock: Lock | null) => unknown;
  const request = (name: string, ...rest: [Body] | [LockOptions, Body]): Promise<unknown> =>
    new Promise((resolve) => {
      if (left.aborted) return;
      const [options, body]: [LockOptions, Body] = rest.length === 1 ? [{}, rest[0]] : rest;
      const released = Promise.withResolvers<void>();
      const waiting = new AbortController();
      const withdraw = (): void => waiting.abort(options.signal?.reason);
      const leave = (): void => {
        withdraw();
        released.resolve();
      };
      left.addEventListener("abort", leave);
      options.signal?.addEventListener("abort", withdraw);
      if (options.signal?.aborted) withdraw();
      // The API refuses a signal on a request that does not wait.
      const waits = !options.steal && !options.ifAvailable;
      const result = locks.request(
        name,
        waits ? { ...options, signal: waiting.signal } : options,
        (lock) => (left.aborted ? undefined : Promise.race([body(lock), released.promise])),
      );
      const settle = (): void => {
        left.removeEventListener("abort", leave);
        if (!left.aborted) resolve(result);
      };
      result.then(settle, settle);
    });
  return { request, query: () => locks.query() } as LockManager;
}

export function channelUntil(left: AbortSignal, name: string): BroadcastChannel {
  const channel = new BroadcastChannel(name);
  const close = (): void => {
    channel.close();
    // Posting to a closed channel throws.
    channel.postMessage = () => {};
  };
  if (left.aborted) close();
  else left.addEventListener("abort", close);
  return channel;
}
