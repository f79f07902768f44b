/**
 * Tells each space's presence service what every tab is showing. It remembers that for spaces that
 * the leader tab starts only later.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Attention } from "../core/tabs.ts";
import type { LedSpace } from "./led-space.ts";

export class TabAttention {
  readonly #spaces: ReadonlyMap<SpaceTag, LedSpace>;
  readonly #byTab = new Map<string, Map<SpaceTag, Attention>>();

  constructor(spaces: ReadonlyMap<SpaceTag, LedSpace>) {
    this.#spaces = spaces;
  }

  set(tab: string, space: SpaceTag, attention: Attention): void {
    const ofTab = this.#byTab.get(tab) ?? new Map<SpaceTag, Attention>();
    this.#byTab.set(tab, ofTab.set(space, attention));
    this.#spaces.get(space)?.services.presence.attend(tab, attention);
  }

  forget(tab: string): void {
    this.#byTab.delete(tab);
    for (const { services } of this.#spaces.values()) services.presence.forget(tab);
  }

  replay({ services: { core, presence } }: LedSpace): void {
    for (const [tab, ofTab] of this.#byTab) {
      const attention = ofTab.get(core.tag);
      if (attention !== undefined) presence.attend(tab, attention);
    }
  }
}
