/**
 * How often a tab that displays the connections between devices tells the leader tab to keep
 * collecting them. It is separate from connection-watch.ts, which the first page load does not
 * need.
 */

export const watchEveryMs = 3_000;
