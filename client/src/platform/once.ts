/** What is asked or offered once per device; without localStorage once per tab. */
export function oncePerDevice(key: string) {
  let isDone = false;
  return {
    /** By any tab. */
    isDone(): boolean {
      try {
        isDone ||= localStorage.getItem(key) !== null;
      } catch {
        // This tab knows of its own.
      }
      return isDone;
    },
    setDone(): void {
      isDone = true;
      try {
        localStorage.setItem(key, "1");
      } catch {
        // Likewise.
      }
    },
  };
}
