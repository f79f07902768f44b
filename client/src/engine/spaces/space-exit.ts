/**
 * Removes a space and its conversations from the device when the user leaves it or puts it away
 * (removes it from this device only).
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { after, type Parting } from "@skein/shared/space/parting.ts";
import { type Observable, until } from "../../platform/observable.ts";
import { storageTask, type Device } from "../core/device.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecords } from "../core/space-records.ts";
import type { LeaderStatus } from "../core/status.ts";

interface ExitHost {
  readonly device: Device;
  readonly records: SpaceRecords;
  readonly status: Observable<LeaderStatus>;
  readonly personal: Observable<PersonalSettings | undefined>;
  readonly cores: Observable<readonly SpaceCore[]>;
  isClosed(): boolean;
  /** Opens those conversations of a space that are not loaded yet. */
  openWithin(tag: SpaceTag): Promise<void>;
  opening(tag: SpaceTag): Promise<SpaceCore> | undefined;
  close(core: SpaceCore): Promise<void>;
  onRecordsChanged(): Promise<void>;
}

export class SpaceExit {
  readonly #host: ExitHost;

  constructor(host: ExitHost) {
    this.#host = host;
  }

  /**
   * Starts removing a space and its conversations. `finish` applies the last event, `"over"`. A
   * conversation that could not be opened is removed once it can be.
   */
  async part(tag: SpaceTag, event: Exclude<Parting, "over">): Promise<void> {
    await this.#host.openWithin(tag);
    const records = await this.#host.records.all();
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
      const core = await this.#host.opening(key)?.catch(() => undefined);
      if (core !== undefined && next.left !== value.left) parting.push(core);
    }
    if (events.size > 0) await this.#store(events);
    // Finish only after all records have changed: a conversation that is put away while its space
    // is still here would be restored.
    for (const core of parting) this.finish(core);
    await this.#host.onRecordsChanged();
  }

  /** All or nothing: otherwise a crash could delete the private notes of a space that stays. */
  async #store(events: ReadonlyMap<SpaceTag, Parting>): Promise<void> {
    const { records, cores, device } = this.#host;
    for (const [tag, record] of await records.part(events)) {
      const core = cores.get().find((each) => each.tag === tag);
      core?.record.set(record);
    }
    device.tabs.post({ kind: "records" });
  }

  finish(core: SpaceCore): void {
    const { left } = core.record.get();
    let isGone = false;
    storageTask(this.#host.device, `leaving ${core.tag}`, async () => {
      const { finishLeaving } = await import("./leaving.ts");
      // Before a retry, another tab may have finished, or the user may have changed their mind.
      const isWanted = core.record.get().left === left && this.#host.cores.get().includes(core);
      isGone ||=
        isWanted && (await this.#mayFinish(core)) && (await finishLeaving(core, this.#host));
      if (!isGone) return;
      await this.#host.onRecordsChanged();
      await this.#host.close(core);
    }).request();
  }

  /**
   * Delays putting a conversation away until its space is gone. Until then the user may choose to
   * leave instead, which needs the conversation's keys. Returns false if they did.
   */
  async #mayFinish({ record }: SpaceCore): Promise<boolean> {
    const { within, left } = record.get();
    if (within === undefined || left !== "putting away") return true;
    const parent = await this.#host.opening(within);
    if (parent?.record.get().left !== undefined) {
      await until(this.#host.cores, () => !this.#host.cores.get().includes(parent));
    }
    return record.get().left === left;
  }
}
