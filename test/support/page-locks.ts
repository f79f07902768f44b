/** A browser releases a page's Web Locks when the page ends, even if their holders never finish. */
export function releasedAfter(pageEnded: Promise<void>, locks: LockManager): LockManager {
  const releases = new Set<() => void>();
  void pageEnded.then(() => releases.forEach((release) => release()));
  const request = (name: string, ...rest: unknown[]): Promise<unknown> => {
    const task = rest.pop() as (lock: Lock | null) => unknown;
    let result: unknown;
    const hold = (lock: Lock | null): Promise<void> =>
      new Promise((resolve) => {
        const release = (): void => {
          releases.delete(release);
          resolve();
        };
        releases.add(release);
        Promise.resolve((result = task(lock))).then(release, release);
      });
    return locks.request(name, (rest[0] ?? {}) as LockOptions, hold).then(() => result);
  };
  return { request, query: () => locks.query() } as LockManager;
}
