/** Completes message deletions whose undo period was cut short by leaving the page or the space. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { LiveChannel } from "./channel.ts";
import { type LeftRemoval, watchLeftRemovals } from "./left-removals.ts";
import type { Removals } from "./removals.ts";
import { releaseHolds } from "../outbox/deletion-hold.ts";

export class RemovalFinisher {
  readonly #unsubscribers: readonly (() => void)[];
  #closed = false;
  readonly #core: SpaceCore;
  readonly #openChannel: (channel: DocumentId) => Promise<LiveChannel>;

  constructor(
    core: SpaceCore,
    openChannel: (channel: DocumentId) => Promise<LiveChannel>,
    removals: Removals,
  ) {
    this.#core = core;
    this.#openChannel = openChannel;
    const { device } = core;
    const begun = Promise.all([core.ready, device.shown]);
    this.#unsubscribers = [
      watchLeftRemovals(core, removals, (left) => begun.then(() => this.#removeLeft(left))),
      device.platform.page.onHide(() => removals.finish()),
      core.record.subscribe(() => {
        if (core.record.get().left !== undefined) removals.finish();
      }),
    ];
  }

  close(): void {
    this.#closed = true;
    releaseHolds(this.#core);
    for (const undo of this.#unsubscribers) undo();
  }

  async #removeLeft({ channel, message }: LeftRemoval): Promise<void> {
    if (this.#closed || this.#core.record.get().left !== undefined) return;
    let open: LiveChannel | undefined;
    try {
      open = await this.#openChannel(channel);
      await open.removeLeft(message);
    } catch (error) {
      // The deletion stays recorded, so the next page load retries it.
      this.#core.device.troubles.storage(`channel ${channel}`, error);
    } finally {
      open?.close();
    }
  }
}
