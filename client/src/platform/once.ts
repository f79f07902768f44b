/** A flag for a prompt that is shown once per device, or once per tab without localStorage. */
export function oncePerDevice(key: string) {
  let isDone = false;
  return {
    /** Whether any tab has set the flag. */
    isDone(): boolean {
      try {
        isDone ||= localStorage.getItem(key) !== null;
      } catch {
        // Fall back to this tab's own flag.
      }
      return isDone;
    },
    setDone(): void {
      isDone = true;
      try {
        localStorage.setItem(key, "1");
      } catch {
        // The flag is then set for this tab only.
      }
    },
  };
}
