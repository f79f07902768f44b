/** Keeps an open channel's draft consistent with the message that it edits or replies to. */
import type { OpId, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Observable } from "../../platform/observable.ts";
import type { ChannelAmendments } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { type Draft, type Message, stampOfName } from "./api.ts";
import { isEditOf, type StoredDraft } from "./draft.ts";
import type { ChannelHost } from "./channel-window.ts";

interface DraftHost extends ChannelHost {
  /** The message that the draft edits or replies to, once it is loaded. */
  readonly about: Observable<Message | undefined>;
}

export class ChannelDraft {
  readonly #core: SpaceCore;
  readonly #stored: StoredDraft;
  readonly #host: DraftHost;
  readonly #amendments: ChannelAmendments;

  constructor(core: SpaceCore, stored: StoredDraft, host: DraftHost) {
    this.#core = core;
    this.#stored = stored;
    this.#host = host;
    this.#amendments = host.amendments;
  }

  get target(): Stamp | undefined {
    return draftTargetOf(this.#stored.now.get());
  }

  change(change: Partial<Draft>): void {
    this.#host.inBackground(this.#readTarget({ ...this.#stored.now.get(), ...change }));
    this.#stored.change(change);
  }

  /** Call before an erased or cancelled entry leaves the window. */
  entryRemoved(entry: Pick<OpId, "replica" | "seq">): void {
    this.#followCopy(entry);
    if (isEditOf(this.#core, this.#stored.now.get(), entry)) this.#stored.endEdit();
  }

  /** Loads the draft, and ends its edit if the message was deleted while the channel was closed. */
  async read(): Promise<void> {
    await this.#stored.read();
    const { edit, answers } = this.#stored.now.get();
    const stamps = stampsOf([edit?.message, answers]);
    const edited = stampOfName(edit?.message ?? "");
    await this.#amendments.reads.run(async (read) => {
      // Check this first: a message that cannot arrive any more, and is not found afterwards, is
      // certainly gone.
      const mayArrive =
        edited !== undefined && edit?.text !== undefined && (await this.#mayArrive(edited));
      await this.#amendments.readNamed(stamps);
      if (read.isVoid || (mayArrive && this.#amendments.named(edited) === undefined)) return;
      if (this.#host.about.get()?.isDeleted !== false) this.#stored.endEdit();
    });
  }

  /** Whether the message can still arrive, in a log entry or a part of an applied snapshot. */
  async #mayArrive({ id }: Stamp): Promise<boolean> {
    const { device, tag } = this.#core;
    const { vector } = await device.store.applied(tag);
    if (id.seq > (vector.get(id.replica) ?? 0)) return true;
    return (await device.models.pending(tag)).some(
      ({ document }) => document === this.#host.channel,
    );
  }

  /** Loads the message that the draft edits or replies to, synchronously if in the window. */
  async #readTarget(draft: Draft): Promise<void> {
    const stamp = draftTargetOf(draft);
    if (stamp === undefined || this.#amendments.named(stamp) !== undefined) return;
    const here = this.#host.window.message(this.#host.keyHere(nameOfStamp(stamp)) ?? "");
    if (here !== undefined) this.#amendments.know(here);
    else await this.#amendments.readNamed([stamp]);
  }

  /**
   * A message posted before the space's history arrived is cancelled and posted again
   * (early-posts.ts). This points a drafted reply or edit at the copy.
   */
  #followCopy({ replica, seq }: Pick<OpId, "replica" | "seq">): void {
    const { edit, answers } = this.#stored.now.get();
    if (replica !== this.#core.log || (edit ?? answers) === undefined) return;
    const own = this.#host.window.messages.filter(({ id }) => id.replica === replica);
    const old = own.find(({ id }) => id.seq === seq);
    const copy = own.find(
      ({ id, timeMs, text }) => id.seq > seq && timeMs === old?.timeMs && text === old.text,
    );
    if (old === undefined || copy === undefined) return;
    const [from, to] = [this.#host.views.nameOf(old), this.#host.views.nameOf(copy)];
    if (edit?.message === from) this.change({ edit: { ...edit, message: to } });
    if (answers === from) this.change({ answers: to });
  }
}

export const stampsOf = (names: readonly (string | undefined)[]): Stamp[] =>
  names.flatMap((name) => stampOfName(name ?? "") ?? []);

export const draftTargetOf = ({ edit, answers }: Draft): Stamp | undefined =>
  stampOfName(edit?.message ?? answers ?? "");
