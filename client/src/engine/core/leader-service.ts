import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import type { SpaceCore } from "./space-core.ts";

/** The part of `EngineServices` that exists before its services start. */
export interface LedReplica {
  readonly core: SpaceCore;
  readonly replica: Replica;
  readonly registerStore: OwnRegisterStore;
  readonly effects: Effects;
}

/**
 * Work that runs for one space while this tab is the leader, the one tab of a device that syncs.
 */
export interface LeaderService {
  /** When `tick` is next needed, on the device's clock; infinity for never. */
  wakeAtMs?(): number;
  /** Called whenever any service is due, so it may come early. */
  tick?(): void;
  close?(): void;
}

/** Ticks services in the order of registration and closes them in reverse. */
export class LeaderServices implements LeaderService {
  readonly #all: LeaderService[] = [];

  register(...services: readonly LeaderService[]): void {
    this.#all.push(...services);
  }

  wakeAtMs(): number {
    let atMs = Infinity;
    for (const service of this.#all) atMs = Math.min(atMs, service.wakeAtMs?.() ?? Infinity);
    return atMs;
  }

  tick(): void {
    for (const service of this.#all) service.tick?.();
  }

  close(): void {
    for (const service of this.#all.splice(0).reverse()) service.close?.();
  }
}
