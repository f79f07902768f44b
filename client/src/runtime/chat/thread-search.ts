/**
 * Finds a thread in the database: up from one of its messages, then down. An answer always comes later than what it
 * answers, so going through the channel once finds them. Anybody can write any number of answers: both ways are bounded.
 */
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
import type { Delivered, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Amendment } from "@skein/shared/crdt/op/amendment.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelAmendments } from "./channel-amendments.ts";
import { nameOfStamp } from "./message-views.ts";
import type { SpaceCore } from "../spaces/space-core.ts";

/** Each waits for two answers of the database. */
const aboveMax = 200;
const readAtOnce = 1_000;
/** Reactions and the like that are gone through for answers: a fifth of a second. */
const lookedThroughMax = 30_000;
const answersMax = 500;

export interface Found {
  /** In no order, and some twice; what became of them was read. One may answer a message that never was. */
  readonly messages: readonly Message[];
  readonly isCut: boolean;
}

export class ThreadSearch {
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  readonly #amendments: ChannelAmendments;
  readonly #opened: Stamp;
  /** By the name of a message on the way up: what it answers. So the way outlasts those on it that disappear. */
  readonly #above = new Map<string, Stamp>();

  constructor(core: SpaceCore, channel: DocumentId, amendments: ChannelAmendments, opened: Stamp) {
    this.#core = core;
    this.#channel = channel;
    this.#amendments = amendments;
    this.#opened = opened;
  }

  /** What it answers. Somebody may claim to answer what came later: that is not followed. */
  above(message: Message): Stamp | undefined {
    const above = this.#amendments.of(message).answers;
    return above !== undefined && above.lamport < message.lamport ? above : undefined;
  }

  /**
   * From the message that was opened to where it all began.
   * @returns `way` in that order, also of those that have disappeared or are still to come: others answer them too.
   */
  async up(): Promise<Found & { readonly way: readonly Stamp[] }> {
    const way: Stamp[] = [];
    const messages: Message[] = [];
    let next: Stamp | undefined = this.#opened;
    while (next !== undefined && way.length < aboveMax) {
      const name = nameOfStamp(next);
      way.push(next);
      const message = await this.#amendments.find(next);
      if (message !== undefined) {
        await this.#amendments.readScattered([message]);
        messages.push(message);
        const above = this.above(message);
        if (above !== undefined) this.#above.set(name, above);
      }
      next = this.#above.get(name);
    }
    return { way, messages, isCut: next !== undefined };
  }

  /** What answers any of these `names`, and those answers, from where the `way` up has ended. */
  async down(way: readonly Stamp[], names: ReadonlySet<string>): Promise<Found> {
    const { messages, isCut } = await this.#answersAfter(way.at(-1) ?? this.#opened, names);
    // In a thread of years people look for what answers the message that they have chosen.
    if (isCut && way.length > 1) {
      const own = await this.#answersAfter(this.#opened, new Set([nameOfStamp(this.#opened)]));
      messages.push(...own.messages);
    }
    await this.#amendments.readScattered(messages);
    return { messages, isCut };
  }

  /** Amendments alone tell which messages those are, so that they are read together. Only those that exist count. */
  async #answersAfter({ lamport: sinceTime }: Stamp, names: ReadonlySet<string>) {
    const { device, tag } = this.#core;
    const answered = new Set(names);
    const messages: Message[] = [];
    let after: number | Delivered<Amendment> = sinceTime + 1;
    for (let looked = 0; looked < lookedThroughMax; looked += readAtOnce) {
      const page = await device.models.amendmentsAfter(tag, this.#channel, after, readAtOnce);
      const keys: OrderKey[] = [];
      for (const { id, lamport, op } of page) {
        if (op.kind !== "answer" || id.index === 0 || !answered.has(nameOfStamp(op.message)))
          continue;
        const answer = { id: { ...id, index: id.index - 1 }, lamport };
        keys.push(orderKey(answer));
        answered.add(nameOfStamp(this.#amendments.stampOf(answer)));
      }
      if (keys.length > 0)
        messages.push(...(await device.models.messagesAt(tag, this.#channel, keys)));
      if (messages.length > answersMax) break;
      if (page.length < readAtOnce) return { messages, isCut: false };
      after = page.at(-1) ?? after;
    }
    return { messages: messages.slice(0, answersMax), isCut: true };
  }
}
