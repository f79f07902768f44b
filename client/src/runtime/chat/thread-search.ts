/**
 * Finds a thread in the database: up from one of its messages, then down. An answer always comes later than what it
 * answers, so going through the answers once, by the time of what they answer, finds them. Anybody can write
 * any number of answers: both ways are bounded.
 */
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { AnswerRow } from "@skein/shared/device/answer-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelAmendments } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { stampOfName } from "../api/chat.ts";

/** Each waits for two answers of the database. */
const aboveMax = 200;
/** Those to other messages among them are read in vain; but a chain of answers takes no question for each. */
const readAtOnce = 250;
/** However many answers somebody has made up, 30,000 rows are looked at. */
const readsMax = 120;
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

  /** What answers any of these `names`, and those answers. */
  async down(way: readonly Stamp[], names: ReadonlySet<string>): Promise<Found> {
    const { messages, isCut } = await this.#answersTo(names);
    // In a thread of years people look for what answers the message that they have chosen.
    if (isCut && way.length > 1) {
      const own = await this.#answersTo([nameOfStamp(this.#opened)]);
      messages.push(...own.messages);
    }
    await this.#amendments.readScattered(messages);
    return { messages, isCut };
  }

  /** Rows of answers alone tell which messages those are, so that they are read together. Only those that exist count. */
  async #answersTo(names: Iterable<string>) {
    const { device, tag } = this.#core;
    const timesByName = new Map([...names].map((name) => [name, stampOfName(name)?.lamport ?? 0]));
    const messages: Message[] = [];
    let keys: OrderKey[] = [];
    let next: number | AnswerRow | undefined = earliest(timesByName.values(), 0);
    for (let reads = 1; next !== undefined && messages.length <= answersMax; reads++) {
      const page = await device.models.answersAfter(tag, this.#channel, next, readAtOnce);
      for (const answer of page) {
        if (!timesByName.has(nameOfStamp(answer.answered))) continue;
        keys.push(orderKey(answer));
        timesByName.set(nameOfStamp(this.#amendments.stampOf(answer)), answer.lamport);
      }
      next = placeAfter(page, timesByName.values());
      const isLast = next === undefined || reads === readsMax;
      if (keys.length > 0 && (isLast || messages.length + keys.length > answersMax)) {
        messages.push(...(await device.models.messagesAt(tag, this.#channel, keys.sort())));
        keys = [];
      }
      if (isLast) break;
    }
    const isCut = next !== undefined || messages.length > answersMax;
    return { messages: messages.sort(compareStamps).slice(0, answersMax), isCut };
  }
}

/** Where the next answer to a message of these `times` may be; undefined if there is none. */
function placeAfter(
  page: readonly AnswerRow[],
  times: Iterable<number>,
): number | AnswerRow | undefined {
  const last = page[readAtOnce - 1];
  const time = last && earliest(times, last.answered.lamport);
  return time === last?.answered.lamport ? last : time;
}

function earliest(times: Iterable<number>, from: number): number | undefined {
  let found: number | undefined;
  for (const time of times) if (time >= from && time < (found ?? Infinity)) found = time;
  return found;
}
