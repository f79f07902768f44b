/** Leaves the spaces that an owner has deleted for everyone, once their waiting period is over. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { EngineDevice } from "../core/engine-device.ts";
import type { EngineDirectory } from "../core/space-directory.ts";

interface Spaces extends Pick<EngineDirectory, "all"> {
  part(tag: SpaceTag, event: "leave"): Promise<void>;
  /** Moves out of the space what must outlive it. */
  beforeDeleting?(tag: SpaceTag): Promise<void>;
}

interface Leader {
  isToEnd(tag: SpaceTag): Promise<boolean>;
  end(tag: SpaceTag): Promise<boolean>;
}

export class DueDeletions {
  readonly #device: EngineDevice;
  readonly #spaces: Spaces;
  #isEnding = false;

  constructor(device: EngineDevice, spaces: Spaces) {
    this.#device = device;
    this.#spaces = spaces;
  }

  /** Does nothing unless this is the leader tab, which owns the network. */
  async run(leader: Leader | undefined): Promise<void> {
    const { env, troubles } = this.#device;
    if (leader === undefined || this.#isEnding) return;
    this.#isEnding = true;
    try {
      for (const { tag, within, ending, core } of this.#spaces.all.get()) {
        const { atMs = Number.POSITIVE_INFINITY } = ending.get() ?? {};
        const { left, isLeftElsewhere } = core.record.get();
        const isOver = within !== undefined || left !== undefined || isLeftElsewhere === true;
        if (isOver || env.clock.now() < atMs || !(await leader.isToEnd(tag))) continue;
        await this.#spaces.beforeDeleting?.(tag);
        const inner = this.#spaces.all.get().filter((each) => each.within === tag);
        for (const each of inner) await leader.end(each.tag);
        if (await leader.end(tag)) await this.#spaces.part(tag, "leave");
      }
      troubles.storage("deleting", undefined);
    } catch (error) {
      troubles.storage("deleting", error);
    } finally {
      this.#isEnding = false;
    }
  }
}
