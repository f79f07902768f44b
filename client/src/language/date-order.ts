/** Whether English dates put the month first. Like the clock, this follows the browser's region. */
export const isMonthFirst = (): boolean =>
  // Programs get the same text everywhere.
  "document" in globalThis && /^en(?:-CA)?$|-(?:US|PH)$/u.test(navigator.language);
