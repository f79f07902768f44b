/**
 * Removes a space and its conversations from the device when the user leaves it or puts it away
 * (removes it from this device only).
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { after, type Parting } from "@skein/shared/space/parting.ts";
import { until } from "../../platform/observable.ts";
import { storageTask } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { SpaceRecords } from "../core/space-records.ts";
import type { Engine } from "../engine.ts";
import { loadMemberActions } from "./load-actions.ts";

export class SpaceExit {
  readonly #engine: Engine;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /**
   * Starts removing a space and its conversations. `finish` applies the last event, `"over"`. A
   * conversation that could not be opened is removed once it can be.
   */
  async part(tag: SpaceTag, event: Exclude<Parting, "over">): Promise<void> {
    const { held } = this.#engine;
    await held.whole;
    held.idle?.wakeWithin(tag);
    const records = await held.records();
    const itself = records.find(({ key, value }) => key === tag && value.kind !== "personal");
    // Untranslated: an error for developers.
    if (itself === undefined) throw new Error(`The space ${tag} is not open on this device.`);
    const isChanged = after(itself.value, event).left !== itself.value.left;
    const inner = isChanged ? records.filter(({ value }) => value.within === tag) : [];
    const events = new Map<SpaceTag, Parting>();
    const parting: SpaceCore[] = [];
    for (const { key, value } of [...inner, itself]) {
      // "listed as left" means that the list of spaces that the user's devices share says so. Each
      // conversation has its own entry there, which may not say so yet.
      const its = key !== tag && event === "listed as left" ? "leave" : event;
      const next = after(value, its);
      if (next === value) continue;
      events.set(key, its);
      const core = await held.opening(key)?.catch(() => undefined);
      if (core !== undefined && next.left !== value.left) parting.push(core);
    }
    if (events.size > 0) await this.#store(events);
    // Finish only after all records have changed: a conversation that is put away while its space
    // is still here would be restored.
    for (const core of parting) this.finish(core);
    await held.recordsChanged();
  }

  /** All or nothing: otherwise a crash could delete the private notes of a space that stays. */
  async #store(events: ReadonlyMap<SpaceTag, Parting>): Promise<void> {
    const { device, held } = this.#engine;
    for (const [tag, record] of await new SpaceRecords(device.kv).part(events))
      held.core(tag)?.record.set(record);
    device.tabs.post({ kind: "records" });
  }

  finish(core: SpaceCore): void {
    const { device, held, link } = this.#engine;
    const context = {
      status: link.status,
      personal: held.personal,
      isClosed: () => held.isClosed,
      beforeDeletingKeys: async (): Promise<void> => {
        for (const feature of this.#engine.features)
          await feature.beforeDeletingKeys?.(this.#engine, core.tag);
      },
    };
    const { left } = core.record.get();
    let isGone = false;
    storageTask(device, `leaving ${core.tag}`, async () => {
      const { finishLeaving } = await loadMemberActions();
      // Before a retry, another tab may have finished, or the user may have changed their mind.
      const isWanted = core.record.get().left === left && held.cores.get().includes(core);
      isGone ||= isWanted && (await this.#mayFinish(core)) && (await finishLeaving(core, context));
      if (!isGone) return;
      await held.recordsChanged();
      await held.closeAndDelete(core);
    }).request();
  }

  /**
   * Delays putting a conversation away until its space is gone. Until then the user may choose to
   * leave instead, which needs the conversation's keys. Returns false if they did.
   */
  async #mayFinish({ record }: SpaceCore): Promise<boolean> {
    const { held } = this.#engine;
    const { within, left } = record.get();
    if (within === undefined || left !== "putting away") return true;
    const parent = await held.opening(within);
    if (parent?.record.get().left !== undefined) {
      await until(held.cores, () => !held.cores.get().includes(parent));
    }
    return record.get().left === left;
  }
}
