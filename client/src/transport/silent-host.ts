/**
 * No-op exchange callbacks and storage for spaces without logs. Callers override the callbacks that
 * they need.
 */
import type { ExchangeHost, SpaceStore } from "@skein/shared/sync/exchange.ts";

const ignore = (): void => {};

export const silentHost: ExchangeHost = {
  onVerified: ignore,
  onHeld: ignore,
  onRegister: ignore,
  onStored: ignore,
  onCompared: ignore,
  onFork: ignore,
  onFound: ignore,
  onSplit: ignore,
  onHole: ignore,
  onMended: ignore,
  onListed: ignore,
  onTruncate: ignore,
  onInvite: ignore,
  onSessionClosed: ignore,
  onIdle: ignore,
  onStoreFailed: ignore,
  onWhisper: ignore,
};

/**
 * A store that stores nothing. @param keepsRegisters accept registers, which the exchange then
 * holds in memory.
 */
export const nullStore = (keepsRegisters: boolean): SpaceStore => ({
  append: async (runs) => runs.map(() => ({ kind: "gap", to: 0 })),
  read: async () => undefined,
  hashes: async () => [],
  putRegisters: async (registers) => registers.map(() => keepsRegisters),
});

/** @public Former names, for programs written against earlier releases. */
export { nullStore as storeOfNothing };
