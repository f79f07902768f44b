/** Tracks each member's first device. */
import type { SpaceCore } from "../core/space-core.ts";
import { acknowledgeDevices, devicesOf } from "./known-devices.ts";

/**
 * Acknowledges the devices that exist when this device joins a space. Conversations are skipped,
 * because devices join those one by one.
 */
export class FirstDevices {
  readonly #core: SpaceCore;
  readonly #personal: () => SpaceCore | undefined;
  readonly #hasReadAll: () => boolean;
  #isWriting = false;

  constructor(core: SpaceCore, personal: () => SpaceCore | undefined, hasReadAll: () => boolean) {
    this.#core = core;
    this.#personal = personal;
    this.#hasReadAll = hasReadAll;
  }

  look(): void {
    const core = this.#core;
    const { kind, knownDevices, admission } = core.record.get();
    if (kind !== "shared" || knownDevices?.by === core.replica || this.#isWriting) return;
    const meIn = (space: SpaceCore | undefined) => space?.membership.get().members.get(core.me);
    if (meIn(core)?.replicas.some(({ replica }) => replica === core.replica) !== true) return;
    // A linked or restored device (`named`) introduces itself before it has read anything, so wait
    // for the existing devices.
    if (admission.kind === "named" && !this.#hasReadAll()) return;
    this.#isWriting = true;
    acknowledgeDevices(core, devicesOf(meIn(this.#personal())))
      // The next call tries again.
      .catch(() => {})
      .finally(() => (this.#isWriting = false));
  }
}
