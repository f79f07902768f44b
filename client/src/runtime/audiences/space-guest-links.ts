/** Implements `Space.guestLinks`. The records are read on first use, and followed from then on. */
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { NoteGuestLink } from "./sharing-api.ts";
import { watchDocument } from "../../engine/core/watch-document.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { readGuestLinks } from "./records.ts";

const refreshAfterMs = 50;

export class SpaceGuestLinks implements Observable<readonly NoteGuestLink[] | undefined> {
  readonly #core: SpaceCore;
  readonly #read = new Cell<readonly NoteGuestLink[] | undefined>(undefined);
  readonly #links = derived([this.#read], (links) => links, sameValue);
  readonly #soon: CoalescedTask;
  #reading: Promise<unknown> = Promise.resolve();
  #stops: (() => void)[] | undefined;
  #isClosed = false;

  constructor(core: SpaceCore) {
    this.#core = core;
    this.#soon = core.device.scheduler.coalesce(
      refreshAfterMs,
      () => this.#refresh(),
      "guest links",
    );
  }

  get(): readonly NoteGuestLink[] | undefined {
    return this.#links.get();
  }

  subscribe(listener: () => void): () => void {
    if (this.get() === undefined) this.#soon.request();
    return this.#links.subscribe(listener);
  }

  /** Reads take turns, so that a slow one cannot overwrite a newer result. */
  read(): Promise<readonly NoteGuestLink[]> {
    const reading = this.#reading.then(async () => {
      const core = this.#core;
      const ask = (): void => this.#soon.request();
      if (!this.#isClosed) {
        this.#stops ??= [
          watchDocument(core, core.documents.settings, ask),
          core.membership.subscribe(ask),
        ];
      }
      const links = await readGuestLinks(core);
      this.#read.set(links);
      return links;
    });
    this.#reading = reading.catch(() => {});
    return reading;
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#stops ?? []) stop();
  }

  async #refresh(): Promise<void> {
    if (this.#isClosed) return;
    const report = (error?: unknown): void => {
      if (!this.#isClosed) this.#core.device.troubles.storage("note sharing", error);
    };
    await this.read().then(() => report(), report);
  }
}
