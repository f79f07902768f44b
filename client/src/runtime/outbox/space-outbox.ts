/** Gives a tab the unsent items of a space, loading the outbox after the first paint. */
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { OutboxItem, TakenBack } from "./api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import type { Waiting } from "./outbox.ts";
import { type SendingFaults, sendingFaultsOf } from "./sending-faults.ts";

const loadOutbox = () => import("./outbox.ts");

export class SpaceOutbox {
  readonly waiting = new Cell<Waiting>({ items: [], silent: 0 });
  /** Includes those of the space's conversations. */
  readonly items: Observable<readonly OutboxItem[]>;
  readonly faults: Observable<SendingFaults>;
  readonly #core: SpaceCore;
  readonly #undo: (() => void)[] = [];
  #closed = false;

  constructor(space: Space) {
    const { core, link, catalog, conversations } = space;
    const { tag, device } = core;
    const { within } = core.record.get();
    this.#core = core;
    void Promise.all([core.ready, device.shown]).then(() =>
      device.scheduler.track("outbox", this.#watchOutbox(space)),
    );
    const readOutgoing = () => {
      void device.troubles.attempt(`files ${tag}`, core.unsentFiles.readOutgoing());
    };
    this.#undo.push(link.onLed(tag, readOutgoing));
    const own = derived([this.waiting, catalog.tree], ({ items }, tree) =>
      items.map((item) =>
        item.kind === "note"
          ? { ...item, label: tree.get(item.document)?.title ?? "" }
          : { ...item, ...(within !== undefined && { conversation: tag }) },
      ),
    );
    this.items = conversations.outbox(own);
    this.faults = sendingFaultsOf(core, link.status);
  }

  /** Lets `Engine.putAway` in this tab remove the space despite changes that can never be sent. */
  giveUp(): void {
    this.#core.givesUp.set(true);
  }

  /** Cancels an item by its key, so that it is never sent. */
  async takeBack(item: string): Promise<TakenBack> {
    const [replica, seq] = item.split(":");
    if (replica !== this.#core.log) return { kind: "too late" };
    const { takeBack } = await loadOutbox();
    return takeBack(this.#core, Number(seq));
  }

  close(): void {
    this.#closed = true;
    for (const undo of this.#undo) undo();
  }

  async #watchOutbox(space: Space): Promise<void> {
    const { troubles } = this.#core.device;
    try {
      const { Outbox } = await loadOutbox();
      if (this.#closed) return;
      const outbox = new Outbox(space, this.waiting);
      this.#undo.push(() => outbox.close());
      troubles.storage("outbox", undefined);
    } catch (error) {
      troubles.storage("outbox", error);
    }
  }
}
