/**
 * Tells the user's other devices when this one was last online, also if they were not. The time is
 * an item of the `features` register in the personal space, so only the newest is stored.
 */
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";
import type { SpaceCore } from "../core/space-core.ts";

const everyMs = 120_000;

function seenMsIn(item: Uint8Array): number | undefined {
  const seconds = /^seen (\d{1,12})$/.exec(new TextDecoder().decode(item))?.[1];
  return seconds === undefined ? undefined : Number(seconds) * 1_000;
}

/** By that device's clock. 0 if it has not reported. */
export const reportedSeenMs = ({ board }: SpaceCore, replica: ReplicaId): number =>
  Math.max(0, ...(board.features.get(replica)?.items ?? []).map((item) => seenMsIn(item) ?? 0));

export class LastSeen implements LeaderFeature {
  readonly #core: SpaceCore;
  readonly #registers: OwnRegisterStore;
  #dueMs = Infinity;

  constructor(core: SpaceCore, registers: OwnRegisterStore) {
    this.#core = core;
    this.#registers = registers;
  }

  connected(): void {
    if (this.#core.device.platform.traits?.includes("program")) return;
    this.#dueMs = 0;
    this.tick();
  }

  wakeAtMs(): number {
    return this.#dueMs;
  }

  tick(): void {
    const { device, membership, me, catchUp } = this.#core;
    const nowMs = device.env.clock.now();
    if (nowMs < this.#dueMs) return;
    const [session] = catchUp.sessions();
    this.#dueMs = session === undefined ? Infinity : nowMs + everyMs;
    const devices = membership.get().members.get(me)?.replicas.length ?? 0;
    if (session === undefined || devices < 2) return;
    this.#registers.setItems("features", [
      ...this.#registers.features.filter((item) => seenMsIn(item) === undefined),
      new TextEncoder().encode(`seen ${Math.floor(nowMs / 1_000)}`),
    ]);
  }
}
