/**
 * Collects one step's changes to a channel's messages and their operations, and then rebuilds each
 * changed segment once.
 */
import { sortBatch } from "../../chat/segment.ts";
import { compareStamps } from "../../crdt/crdt.ts";
import type { Authors } from "../../crdt/op/amendment.ts";
import type { Message } from "../../crdt/op/channel.ts";
import { type OrderKey, orderKey, stampOfKey } from "../../crdt/order-key.ts";
import type { CheckpointStep } from "../../device/snapshot/checkpoint-builder.ts";
import {
  decodeSegment,
  distinctOperations,
  encodeSegment,
  type SnapshotOperation,
} from "../../device/snapshot/contents.ts";
import { type ChannelPart, messagesIn, type SegmentPart } from "../../device/snapshot/manifest.ts";
import type { DocumentId, ReplicaId } from "../../id/id.ts";
import { counted } from "../message-rows.ts";
import { carrierOf, nameOf } from "./carried-operations.ts";
import { keyAt, mergeIntoSegments, withTailApart } from "./channel-segments.ts";

/** A message, with the operations that its segment holds for it. */
export interface CarryingMessage extends Message {
  readonly operations: readonly SnapshotOperation[];
}

/** Stored segments that are cut again together. */
interface SegmentGroup {
  readonly first: OrderKey;
  readonly parts: readonly SegmentPart[];
}

/** The last two form one group, because the last may be a tail that was split off. */
function groupsOf(segments: readonly SegmentPart[]): SegmentGroup[] {
  const lastAt = Math.max(0, segments.length - 2);
  return segments.slice(0, lastAt + 1).map((segment, at) => ({
    first: segment.first,
    parts: at === lastAt ? segments.slice(at) : [segment],
  }));
}

export class ChannelChanges {
  readonly #step: CheckpointStep;
  readonly #authors: Authors;
  readonly #document: DocumentId;
  readonly #held: ChannelPart | undefined;
  readonly #logsBySigner: ReadonlyMap<ReplicaId, readonly ReplicaId[]>;
  /** The result of each lookup in the held segments. */
  readonly #stored = new Map<OrderKey, CarryingMessage | undefined>();
  readonly #changed = new Map<OrderKey, CarryingMessage>();
  readonly #added: Message[] = [];
  #opened: { segment: SegmentPart; messages: ReadonlyMap<OrderKey, CarryingMessage> } | undefined;

  constructor(step: CheckpointStep, authors: Authors, document: DocumentId) {
    this.#step = step;
    this.#authors = authors;
    this.#document = document;
    this.#held = step.channel(document);
    this.#logsBySigner = Map.groupBy(step.vector.keys(), (log) => authors.signerOf(log));
  }

  /** The number of a log's messages, including those that were added. */
  countOf(log: ReplicaId): number {
    const added = this.#added.filter(({ id }) => id.replica === log);
    return (this.#held?.authors.get(log)?.count ?? 0) + added.length;
  }

  add(messages: readonly Message[]): void {
    for (const message of messages) {
      this.#added.push(message);
      this.replace({ ...message, operations: [] });
    }
  }

  replace(message: CarryingMessage): void {
    this.#changed.set(orderKey(message), message);
  }

  /** The existing messages among `keys`, in order. */
  async at(keys: readonly OrderKey[]): Promise<CarryingMessage[]> {
    const found: CarryingMessage[] = [];
    for (const key of keys.toSorted()) {
      if (!this.#changed.has(key) && !this.#stored.has(key))
        this.#stored.set(key, await this.#readStored(key));
      const message = this.#changed.get(key) ?? this.#stored.get(key);
      if (message !== undefined) found.push(message);
    }
    return found;
  }

  /** The messages with these names, in any branch of their signers' logs. */
  named(names: ReadonlySet<OrderKey>): Promise<CarryingMessage[]> {
    const keys = [...names].map(stampOfKey).flatMap(({ id, lamport }) => {
      const logs = this.#logsBySigner.get(id.replica) ?? [];
      return logs.map((replica) => orderKey({ id: { ...id, replica }, lamport }));
    });
    return this.at(keys);
  }

  /** The channel's new part. Undefined if the document has no messages. */
  async finish(): Promise<ChannelPart | undefined> {
    const held = this.#held;
    if (held === undefined && this.#added.length === 0) return undefined;
    const { keyring, cutLimits } = this.#step.ports;
    // A bare channel has no tail yet.
    if (held !== undefined && !held.carriesOperations)
      for (const message of await this.at([held.newest])) this.replace(message);
    const before = held && { ...held, count: messagesIn(held) };
    const { newest, authors } = counted(before, sortBatch(this.#added));
    const groups = await mergeIntoSegments<SegmentGroup, CarryingMessage>(
      {
        suite: keyring.suite,
        open: (group) => this.#messagesOf(group),
        make: (messages) => this.#encryptGroup(messages, newest),
        ...(cutLimits && { limits: cutLimits }),
      },
      groupsOf(held?.segments ?? []),
      [...this.#changed.values()].sort(compareStamps),
    );
    const segments = groups.flatMap(({ parts }) => parts);
    const document = this.#document;
    return { kind: "channel", document, newest, authors, segments, carriesOperations: true };
  }

  async #readStored(key: OrderKey): Promise<CarryingMessage | undefined> {
    if (this.#held === undefined || key > this.#held.newest) return undefined;
    const segment = this.#held.segments.findLast(({ first }) => first <= key);
    return segment && (await this.#open(segment)).get(key);
  }

  /** Only the last segment that was opened stays in memory. */
  async #open(segment: SegmentPart): Promise<ReadonlyMap<OrderKey, CarryingMessage>> {
    if (this.#opened?.segment === segment) return this.#opened.messages;
    const logs = [...this.#step.vector.keys()];
    const content = await this.#step.open(segment, (bytes) => decodeSegment(bytes, logs));
    const carried = Map.groupBy(content.operations, (each) => carrierOf(this.#authors, each));
    const messages = new Map<OrderKey, CarryingMessage>();
    for (const message of content.messages) {
      const operations = carried.get(nameOf(this.#authors, message)) ?? [];
      messages.set(orderKey(message), { ...message, operations });
    }
    this.#opened = { segment, messages };
    return messages;
  }

  async #messagesOf({ parts }: SegmentGroup): Promise<CarryingMessage[]> {
    const messages: CarryingMessage[] = [];
    for (const part of parts) messages.push(...(await this.#open(part)).values());
    return messages;
  }

  async #encryptGroup(
    messages: readonly CarryingMessage[],
    newest: OrderKey,
  ): Promise<SegmentGroup> {
    const isLast = keyAt(messages, -1) === newest;
    const lists = isLast ? withTailApart(messages, this.#step.ports.cutLimits) : [messages];
    const parts: SegmentPart[] = [];
    for (const list of lists) parts.push(this.#unchanged(list) ?? (await this.#encrypt(list)));
    return { first: keyAt(messages, 0), parts };
  }

  /** The held segment with exactly these messages. Keeping it saves an upload. */
  #unchanged(messages: readonly CarryingMessage[]): SegmentPart | undefined {
    if (messages.some((message) => this.#changed.has(orderKey(message)))) return undefined;
    const first = keyAt(messages, 0);
    return this.#held?.segments.findLast(
      (segment) => segment.first === first && segment.count === messages.length,
    );
  }

  async #encrypt(messages: readonly CarryingMessage[]): Promise<SegmentPart> {
    const operations = distinctOperations(messages.flatMap((each) => each.operations));
    const stored = await this.#step.encrypt(
      this.#document,
      encodeSegment({ messages, operations }),
    );
    return { first: keyAt(messages, 0), count: messages.length, ...stored };
  }
}
