/**
 * The order of what people did. A device counts as knowing an act only after the simulator has let
 * it sync, so two acts without a sync between them are treated as concurrent.
 */
import type { Device } from "../device.ts";

export interface Act {
  readonly device: Device;
  /** The acts that its device certainly knew. */
  readonly sees: ReadonlySet<Act>;
  /** The acts that the relay certainly had. */
  readonly follows: ReadonlySet<Act>;
  /** False while it may exist only in a tab's memory. */
  isSaved: boolean;
  /** Its tab or device ended before it was known to be safe. */
  mayBeLost: boolean;
}

export class History {
  readonly #acts: Act[] = [];
  readonly #published = new Set<Act>();
  readonly #known = new Map<Device, ReadonlySet<Act>>();

  record(device: Device, isSaved: boolean): Act {
    const sees = this.knownTo(device);
    const act = { device, sees, follows: new Set(this.#published), isSaved, mayBeLost: false };
    this.#acts.push(act);
    return act;
  }

  knownTo(device: Device): ReadonlySet<Act> {
    return this.#known.get(device) ?? new Set();
  }

  unpublishedBy(device: Device): Act[] {
    return this.#acts.filter((act) => act.device === device && !this.#published.has(act));
  }

  /** All of `devices` are idle, and those that are `connected` have exchanged everything. */
  synced(devices: readonly Device[], connected: readonly Device[]): void {
    for (const act of connected.flatMap((device) => this.unpublishedBy(device))) {
      this.#published.add(act);
    }
    for (const device of devices) {
      const own = this.#acts.filter((act) => act.device === device);
      for (const act of own) act.isSaved = true;
      const others = connected.includes(device) ? this.#published : this.knownTo(device);
      this.#known.set(device, new Set([...own, ...others]));
    }
  }

  tabEnded(device: Device): void {
    for (const act of this.unpublishedBy(device)) act.mayBeLost ||= !act.isSaved;
  }

  deviceLost(device: Device): void {
    for (const act of this.unpublishedBy(device)) act.mayBeLost = true;
  }
}
