/** Gives a tab the unsent items of a space, loading the outbox after the first paint. */
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { OutboxItem, TakenBack } from "./api.ts";
import type { LeaderLink } from "../app-core/leader-link.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { Waiting } from "./outbox.ts";

export class SpaceOutbox {
  readonly waiting = new Cell<Waiting>({ items: [], silent: 0 });
  readonly items: Observable<readonly OutboxItem[]>;
  readonly #core: SpaceCore;
  readonly #undo: (() => void)[] = [];
  #closed = false;

  constructor(core: SpaceCore, link: LeaderLink, notes: Observable<NoteTree>) {
    const { tag, device } = core;
    const { within } = core.record.get();
    this.#core = core;
    void Promise.all([core.ready, device.shown]).then(() =>
      device.scheduler.track("outbox", this.#watchOutbox()),
    );
    const readOutgoing = () => {
      void device.troubles.attempt(`files ${tag}`, core.readOutgoing());
    };
    this.#undo.push(link.onLed(tag, readOutgoing));
    this.items = derived([this.waiting, notes], ({ items }, tree) =>
      items.map((item) =>
        item.kind === "note"
          ? { ...item, label: tree.get(item.document)?.title ?? "" }
          : { ...item, ...(within !== undefined && { conversation: tag }) },
      ),
    );
  }

  async takeBack(item: string): Promise<TakenBack> {
    const [replica, seq] = item.split(":");
    if (replica !== this.#core.log) return { kind: "too late" };
    const { takeBack } = await import("./taking-back.ts");
    return takeBack(this.#core, Number(seq));
  }

  close(): void {
    this.#closed = true;
    for (const undo of this.#undo) undo();
  }

  async #watchOutbox(): Promise<void> {
    const { troubles } = this.#core.device;
    try {
      const { Outbox } = await import("./outbox.ts");
      if (this.#closed) return;
      const outbox = new Outbox(this.#core, this.waiting);
      this.#undo.push(() => outbox.close());
      troubles.storage("outbox", undefined);
    } catch (error) {
      troubles.storage("outbox", error);
    }
  }
}
