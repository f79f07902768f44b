/**
 * How often a tab renews its interest in connections. It is separate from connection-watch.ts,
 * which the first page load does not need.
 */

export const watchEveryMs = 3_000;
