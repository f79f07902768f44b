/** No-op sync callbacks and storage, for temporary spaces that have no logs. */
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
  onCommand: ignore,
  onInvite: ignore,
  onSessionClosed: ignore,
  onIdle: ignore,
  onStoreFailed: ignore,
  onEphemeral: ignore,
};

/** Stores nothing. With `keepsRegisters` it accepts signed values, which then stay in memory. */
export const nullStore = (keepsRegisters: boolean): SpaceStore => ({
  append: async (runs) => runs.map(() => ({ kind: "gap", to: 0 })),
  read: async () => undefined,
  hashes: async () => [],
  putRegisters: async (registers) => registers.map(() => keepsRegisters),
});
