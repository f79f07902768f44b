/** Leaves the spaces that an owner has deleted for everyone, once their waiting period is over. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../engine.ts";

interface Leader {
  isToEnd(tag: SpaceTag): Promise<boolean>;
  end(tag: SpaceTag): Promise<boolean>;
}

export class DueDeletions {
  readonly #engine: Engine;
  #isEnding = false;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Does nothing unless this is the leader tab, which owns the network. */
  async run(leader: Leader | undefined): Promise<void> {
    const { device, held, features } = this.#engine;
    const { env, troubles } = device;
    if (leader === undefined || this.#isEnding) return;
    this.#isEnding = true;
    try {
      for (const { tag, within, ending, core } of held.all.get()) {
        const { atMs = Number.POSITIVE_INFINITY } = ending.get() ?? {};
        const { left, isLeftElsewhere } = core.record.get();
        const isOver = within !== undefined || left !== undefined || isLeftElsewhere === true;
        if (isOver || env.clock.now() < atMs || !(await leader.isToEnd(tag))) continue;
        for (const feature of features)
          await feature.beforeParting?.(this.#engine, tag, "deletion");
        const inner = held.all.get().filter((each) => each.within === tag);
        for (const each of inner) await leader.end(each.tag);
        if (await leader.end(tag)) await held.exit.part(tag, "leave");
      }
      troubles.storage("deleting", undefined);
    } catch (error) {
      troubles.storage("deleting", error);
    } finally {
      this.#isEnding = false;
    }
  }
}
