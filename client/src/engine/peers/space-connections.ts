/**
 * Lets any tab inspect a space's connections to relays and other devices, which only the leader tab
 * holds.
 */
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { DeviceConnections } from "../api/sync.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { watchEveryMs } from "./watch-interval.ts";

export class SpaceConnections {
  /** The connections of this and a few other devices. Empty unless `watchConnections` runs. */
  readonly connections: Observable<readonly DeviceConnections[]>;
  readonly #core: SpaceCore;
  readonly #link: LeaderLink;

  constructor(core: SpaceCore, link: LeaderLink) {
    this.#core = core;
    this.#link = link;
    const { tag } = core;
    this.connections = derived(
      [link.status],
      ({ spaces }) => spaces.get(tag)?.connections ?? [],
      sameValue,
    );
  }

  /** Whether the leader reports that no relay or peer is connected. */
  get isAlone(): boolean {
    const { network, peers } = this.#link.status.get().spaces.get(this.#core.tag) ?? {};
    return network !== undefined && network.kind !== "connected" && peers?.direct.length === 0;
  }

  /** Immediately compares log heads with every connected relay and device. */
  syncNow(): void {
    this.#link.wish({ kind: "connect now" });
    this.#link.wish({ kind: "compare", space: this.#core.tag });
  }

  /** Asks other devices for their connections until the returned function is called. */
  watchConnections(): () => void {
    const { visible } = this.#core.device.platform.page;
    const renew = () => {
      if (visible.get()) this.#link.wish({ kind: "watch connections", space: this.#core.tag });
    };
    renew();
    const stopRenewing = this.#core.device.scheduler.every(watchEveryMs, renew);
    const unsubscribe = visible.subscribe(renew);
    return () => {
      stopRenewing();
      unsubscribe();
    };
  }
}
