/**
 * Marks the messages that the user sees in a thread as read. A read mark covers all of an author's
 * earlier messages, which a thread may not show. So the mark advances only over messages that were
 * seen, and a reply after an unseen message is listed as read ahead.
 */
import { covers } from "@skein/shared/clock/version-vector.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { type NewMessage, newsIn } from "./new-messages.ts";
import type { ReadMarks } from "./read-marks.ts";
import type { ReadReporter } from "./read-reporter.ts";

export interface ReadServices {
  readonly core: SpaceCore;
  readonly marks: ReadMarks;
  readonly reads: ReadReporter;
}

/** With more unread messages than this, the older ones are unknown and the mark stays. */
const countMax = 1_000;

export class ThreadReads {
  readonly #services: ReadServices;
  readonly #channel: DocumentId;
  /** The messages that wait to be stored, by name. */
  readonly #seen = new Map<string, OpId>();
  #last: Promise<void> = Promise.resolve();

  constructor(services: ReadServices, channel: DocumentId) {
    this.#services = services;
    this.#channel = channel;
  }

  saw(name: string, id: OpId): void {
    const { core, marks } = this.#services;
    if (covers(marks.mark(this.#channel), id.replica, id.seq)) return;
    this.#seen.set(name, id);
    this.#last = this.#last
      .then(() => this.#store())
      .catch((error: unknown) => core.device.troubles.storage("unread", error));
  }

  async #store(): Promise<void> {
    const { core, marks, reads } = this.#services;
    const channel = this.#channel;
    const seen = new Map(this.#seen);
    this.#seen.clear();
    if (seen.size === 0) return;
    // The sender treats a read receipt as proof of delivery, so the message must be durable.
    for (const id of seen.values()) await core.entries.arrivals.untilKept(id);
    const { messages, coming } = await newsIn(core, channel, marks.mark(channel), { countMax });
    const before = marks.readAhead(channel);
    const read = new Set([...before, ...seen.keys()]);
    const isComplete = coming === 0 && messages.length < countMax;
    const mark = isComplete ? markOver(messages, read) : new Map<ReplicaId, number>();
    reads.read(channel, mark);
    const ahead = messages
      .filter(
        ({ message, stored: { id } }) => read.has(message) && !covers(mark, id.replica, id.seq),
      )
      .map(({ message }) => message);
    if (!sameValue(ahead, before)) await marks.setReadAhead(channel, ahead);
  }
}

/** The furthest mark that covers no message outside `read`. */
function markOver(
  unread: readonly NewMessage[],
  read: ReadonlySet<string>,
): Map<ReplicaId, number> {
  const mark = new Map<ReplicaId, number>();
  for (const [replica, messages] of Map.groupBy(unread, ({ stored }) => stored.id.replica)) {
    const unseenSeq = messages.find(({ message }) => !read.has(message))?.stored.id.seq ?? Infinity;
    const last = messages.findLast(({ stored }) => stored.id.seq < unseenSeq);
    if (last !== undefined) mark.set(replica, last.stored.id.seq);
  }
  return mark;
}
