/**
 * Lets any tab inspect a space's connections to relays and other devices, which only the leader tab
 * holds.
 */
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { Comparison, DeviceConnections } from "../api/sync.ts";
import type { EngineLink } from "../core/engine-link.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { driveComparison } from "./comparison-drive.ts";
import { watchEveryMs } from "./watch-interval.ts";

export class SpaceConnections {
  readonly connections: Observable<readonly DeviceConnections[]>;
  readonly comparison: Observable<Comparison | undefined>;
  readonly #core: EngineCore;
  readonly #link: EngineLink;

  constructor(core: EngineCore, link: EngineLink) {
    this.#core = core;
    this.#link = link;
    const { tag } = core;
    this.connections = derived(
      [link.status],
      ({ spaces }) => spaces.get(tag)?.connections ?? [],
      sameValue,
    );
    this.comparison = derived(
      [link.status],
      ({ spaces }) => spaces.get(tag)?.comparison,
      sameValue,
    );
  }

  /** Whether the leader reports that no relay or peer is connected. */
  get isAlone(): boolean {
    const { network, peers } = this.#link.status.get().spaces.get(this.#core.tag) ?? {};
    return network !== undefined && network.kind !== "connected" && peers?.direct.length === 0;
  }

  syncNow(): void {
    this.#link.wish({ kind: "connect now" });
    this.#link.wish({ kind: "compare", space: this.#core.tag });
  }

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

  compareStates(isNew = true): () => void {
    const ask = (restarts: boolean): void =>
      this.#link.wish({ kind: "compare states", space: this.#core.tag, isNew: restarts });
    return driveComparison(this.comparison, isNew, ask, this.#core.device.scheduler);
  }
}
