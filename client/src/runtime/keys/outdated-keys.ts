import type { Network } from "../api/sync.ts";

/** How long a request waits for a remaining member's device to reconnect with new keys. */
export const newKeysWait = { pollMs: 100, limitMs: 5_000 } as const;

/** After a removal, the relay also refuses the remaining members until they use the new keys. */
export const hasOutdatedKeys = (network: Network): boolean =>
  network.kind === "refused" && network.reason === "keys have changed";
