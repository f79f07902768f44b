/**
 * Who answers whom, the other way round: an `answer` amendment lies beside the message that answers
 * (amendment-rows.ts), and its row here under the Lamport time of the one that is answered. So a page of
 * messages finds its answers in one range however much later they came, and a thread skips what is no part of it.
 */
import { orderKey } from "../chat/order-key.ts";
import type { Delivered, Stamp } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Key, Kv, Reading, Writing } from "./kv.ts";
import { stores } from "./stores.ts";

/** The stamp of a message that answers. A modified app can make one of what is no message. */
export interface AnswerRow extends Stamp {
  /** As amendments name it; always of an earlier time. */
  readonly answered: Stamp;
}

/** Undefined for other amendments, and for one that claims to answer what came no earlier: there are no cycles. */
export function answerIn({ id, lamport, op }: Delivered<Amendment>): AnswerRow | undefined {
  if (op.kind !== "answer" || id.index === 0 || op.message.lamport >= lamport) return undefined;
  return { id: { ...id, index: id.index - 1 }, lamport, answered: op.message };
}

export const keyOfAnswer = (space: SpaceTag, channel: DocumentId, answer: AnswerRow): Key => [
  space,
  channel,
  answer.answered.lamport,
  orderKey(answer),
];

/** To messages with Lamport times from `first` to `last`. */
export async function answersBetween(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  first: number,
  last: number,
): Promise<AnswerRow[]> {
  const rows = await tx.range(stores.answers, {
    from: [space, channel, first],
    before: [space, channel, last + 1],
  });
  return rows.map(({ value }) => value as AnswerRow);
}

/** The next `limit`, by the time of what they answer: from such a time on, or behind one that was read. */
export async function answersAfter(
  tx: Reading,
  space: SpaceTag,
  channel: DocumentId,
  after: number | AnswerRow,
  limit: number,
): Promise<AnswerRow[]> {
  const place =
    typeof after === "number" ? [after] : [after.answered.lamport, `${orderKey(after)}\0`];
  const { before } = beginningWith(space, channel);
  const rows = await tx.range(stores.answers, { from: [space, channel, ...place], before, limit });
  return rows.map(({ value }) => value as AnswerRow);
}

/** In one transaction, for which whoever reads a channel waits. */
const indexedAtOnce = 1_000;

/**
 * Makes the rows of what was applied before version 13 of the schema, on this device or on the one whose backup it
 * has. Once for a space: the row under its tag alone says that it was done. Each step writes what it has just read,
 * so it may be cut short, or meet an application or another tab's step. Resolves with the channels that have answers.
 */
export async function indexAnswers(kv: Kv, space: SpaceTag): Promise<ReadonlySet<DocumentId>> {
  const channels = new Set<DocumentId>();
  if (await kv.read([stores.answers], (tx) => tx.get(stores.answers, space))) return channels;
  const step = async (tx: Writing, from: Key): Promise<Key | undefined> => {
    const { before } = beginningWith(space);
    const rows = await tx.range(stores.amendments, { from, before, limit: indexedAtOnce });
    for (const { key, value } of rows) {
      const answer = answerIn(value as Delivered<Amendment>);
      if (answer === undefined) continue;
      const channel = partOf<DocumentId>(key, 1);
      tx.put(stores.answers, keyOfAnswer(space, channel, answer), answer);
      channels.add(channel);
    }
    // The last one again, which changes nothing.
    if (rows.length === indexedAtOnce) return rows.at(-1)?.key;
    tx.put(stores.answers, space, true);
    return undefined;
  };
  for (let next: Key | undefined = beginningWith(space).from; next !== undefined;) {
    const from: Key = next;
    next = await kv.write([stores.amendments, stores.answers], "relaxed", (tx) => step(tx, from));
  }
  return channels;
}
