/** Separate from connection-watch.ts, which the first load does not need. */

export const watchEveryMs = 3_000;
