/** Keeps the screen on until the returned function is called. Does nothing if the browser cannot or will not. */
export function keepScreenOn(): () => void {
  if (!("wakeLock" in navigator)) return () => {};
  let lock: Promise<WakeLockSentinel | undefined> | undefined;
  const release = (): void => void lock?.then((held) => held?.release());
  // The browser releases the lock whenever the page is hidden.
  const request = (): void => {
    release();
    lock = document.hidden
      ? undefined
      : navigator.wakeLock.request("screen").catch(() => undefined);
  };
  document.addEventListener("visibilitychange", request);
  request();
  return () => {
    document.removeEventListener("visibilitychange", request);
    release();
  };
}
