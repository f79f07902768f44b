/**
 * Finds a thread in the database: first up from one message to the root, then down through the
 * replies. A reply always has a later Lamport time than its parent, so one pass over the reply
 * index, ordered by the parent's time, finds them all. Any member can write any number of replies,
 * so both directions are bounded.
 */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { ReplyRow } from "@skein/shared/read-models/reply-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelAmendments } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { stampOfName } from "./api.ts";

/** The maximum number of ancestors. Each costs two database round trips. */
const ancestorsMax = 200;
/** A page of the reply index includes unrelated replies, but saves a query per message. */
const indexPageSize = 250;
/** At most 30,000 rows are read, however many replies a member has forged. */
const readsMax = 120;
const repliesMax = 500;

export interface Found {
  /**
   * Unordered, and may contain duplicates. Their edits and deletions are loaded. A message may
   * reply to one that never existed.
   */
  readonly messages: readonly Message[];
  readonly isCut: boolean;
}

export class ThreadSearch {
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  readonly #amendments: ChannelAmendments;
  readonly #opened: Stamp;
  /** Each ancestor's parent, so that the path survives when a message on it disappears. */
  readonly #parents = new Map<string, Stamp>();

  constructor(core: SpaceCore, channel: DocumentId, amendments: ChannelAmendments, opened: Stamp) {
    this.#core = core;
    this.#channel = channel;
    this.#amendments = amendments;
    this.#opened = opened;
  }

  /** Returns the parent's stamp (id and Lamport time), unless it is not older than the message. */
  above(message: Message): Stamp | undefined {
    const above = this.#amendments.of(message).answers;
    return above !== undefined && above.lamport < message.lamport ? above : undefined;
  }

  /**
   * Walks from the opened message to the thread's root.
   * @returns the path in that order as `way`. It includes messages that have disappeared or not
   * arrived yet, because others may reply to them too.
   */
  async up(): Promise<Found & { readonly way: readonly Stamp[] }> {
    const way: Stamp[] = [];
    const messages: Message[] = [];
    let next: Stamp | undefined = this.#opened;
    while (next !== undefined && way.length < ancestorsMax) {
      const name = nameOfStamp(next);
      way.push(next);
      const message = await this.#amendments.find(next);
      if (message !== undefined) {
        await this.#amendments.readScattered([message]);
        messages.push(message);
        const above = this.above(message);
        if (above !== undefined) this.#parents.set(name, above);
      }
      next = this.#parents.get(name);
    }
    return { way, messages, isCut: next !== undefined };
  }

  /** Finds the direct and indirect replies to any of `names`. */
  async down(way: readonly Stamp[], names: ReadonlySet<string>): Promise<Found> {
    const { messages, isCut } = await this.#repliesTo(names);
    // If the thread is too long, make sure that it includes the replies to the opened message.
    if (isCut && way.length > 1) {
      const own = await this.#repliesTo([nameOfStamp(this.#opened)]);
      messages.push(...own.messages);
    }
    await this.#amendments.readScattered(messages);
    return { messages, isCut };
  }

  /** Collects keys from the index, then reads in batches. Only existing messages count. */
  async #repliesTo(names: Iterable<string>) {
    const { device, tag } = this.#core;
    const timesByName = new Map([...names].map((name) => [name, stampOfName(name)?.lamport ?? 0]));
    const messages: Message[] = [];
    let keys: OrderKey[] = [];
    let next: number | ReplyRow | undefined = earliest(timesByName.values(), 0);
    for (let reads = 1; next !== undefined && messages.length <= repliesMax; reads++) {
      const page = await device.queries.answersAfter(tag, this.#channel, next, indexPageSize);
      for (const answer of page) {
        if (!timesByName.has(nameOfStamp(answer.answered))) continue;
        keys.push(orderKey(answer));
        timesByName.set(nameOfStamp(this.#amendments.stampOf(answer)), answer.lamport);
      }
      next = placeAfter(page, timesByName.values());
      const isLast = next === undefined || reads === readsMax;
      if (keys.length > 0 && (isLast || messages.length + keys.length > repliesMax)) {
        messages.push(...(await device.queries.messagesAt(tag, this.#channel, keys.sort())));
        keys = [];
      }
      if (isLast) break;
    }
    const isCut = next !== undefined || messages.length > repliesMax;
    return { messages: messages.sort(compareStamps).slice(0, repliesMax), isCut };
  }
}

/**
 * Returns the index position of the next possible reply to a message with one of these Lamport
 * `times`, or undefined if there is none.
 */
function placeAfter(
  page: readonly ReplyRow[],
  times: Iterable<number>,
): number | ReplyRow | undefined {
  const last = page[indexPageSize - 1];
  const time = last && earliest(times, last.answered.lamport);
  return time === last?.answered.lamport ? last : time;
}

function earliest(times: Iterable<number>, from: number): number | undefined {
  let found: number | undefined;
  for (const time of times) if (time >= from && time < (found ?? Infinity)) found = time;
  return found;
}
