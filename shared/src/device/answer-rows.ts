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
import type { Key, Kv, Reading } from "./kv.ts";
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

/** The row under a space's tag alone: true once all is indexed, until then the key from which it goes on. */
type Indexed = true | Key;

export interface IndexStep {
  readonly isDone: boolean;
  /** In which this step has found answers. */
  readonly channels: ReadonlySet<DocumentId>;
}

/**
 * Makes the next rows of what was applied before version 13 of the schema, on this device or on the one whose backup it
 * has. A step writes what it has just read, and how far it has come: so it may meet an application or another tab's step.
 */
export async function indexAnswers(kv: Kv, space: SpaceTag): Promise<IndexStep> {
  const channels = new Set<DocumentId>();
  const all = beginningWith(space);
  const indexedIn = async (tx: Reading) =>
    ((await tx.get(stores.answers, space)) as Indexed | undefined) ?? all.from;
  // Nearly always: then nothing is written, and nobody waits.
  if ((await kv.read([stores.answers], indexedIn)) === true) return { isDone: true, channels };
  return kv.write([stores.amendments, stores.answers], "relaxed", async (tx) => {
    const from = await indexedIn(tx);
    if (from === true) return { isDone: true, channels };
    const rows = await tx.range(stores.amendments, { ...all, from, limit: indexedAtOnce });
    for (const { key, value } of rows) {
      const answer = answerIn(value as Delivered<Amendment>);
      if (answer === undefined) continue;
      const channel = partOf<DocumentId>(key, 1);
      tx.put(stores.answers, keyOfAnswer(space, channel, answer), answer);
      channels.add(channel);
    }
    // The next step has the last one again, which changes nothing.
    const next: Indexed = rows[indexedAtOnce - 1]?.key ?? true;
    tx.put(stores.answers, space, next);
    return { isDone: next === true, channels };
  });
}
