/**
 * Indexes replies by their parent message. An `answer` amendment (a reply link) is stored with the
 * reply (amendment-rows.ts); its row here is keyed by the parent's Lamport time. One range query
 * therefore finds all replies to a page of messages or a thread, however late they came.
 */
import { orderKey } from "../chat/order-key.ts";
import type { Delivered, Stamp } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Key, Kv, Reading } from "./kv.ts";
import { stores } from "./stores.ts";

/** The stamp of a reply. A modified client can create a row that refers to no message. */
export interface AnswerRow extends Stamp {
  /** The parent message, as amendments refer to it. Its Lamport time is always earlier. */
  readonly answered: Stamp;
}

/** Undefined unless it is a reply link to an earlier message, which rules out cycles. */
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

/** The replies to messages with Lamport times from `first` to `last`. */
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

/** Up to `limit` replies by their parent's Lamport time, from a time or after a given row. */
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

/** Amendments indexed per transaction. Readers of a channel wait for that transaction. */
const indexedAtOnce = 1_000;

/** Indexing progress, keyed by the space tag: true when done, or else the key to resume from. */
type Indexed = true | Key;

export interface IndexStep {
  readonly isDone: boolean;
  /** The channels in which this step found replies. */
  readonly channels: ReadonlySet<DocumentId>;
}

/**
 * Indexes the next batch of replies that were applied before schema version 13, here or on the
 * device whose backup was restored. A step reads, writes and records its progress in one
 * transaction, so it may run concurrently with applying entries or with another tab's step.
 */
export async function indexAnswers(kv: Kv, space: SpaceTag): Promise<IndexStep> {
  const channels = new Set<DocumentId>();
  const all = beginningWith(space);
  const indexedIn = async (tx: Reading) =>
    ((await tx.get(stores.answers, space)) as Indexed | undefined) ?? all.from;
  // This is the usual case, and a read-only transaction blocks nobody.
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
    // The next step repeats the last row, which is harmless.
    const next: Indexed = rows[indexedAtOnce - 1]?.key ?? true;
    tx.put(stores.answers, space, next);
    return { isDone: next === true, channels };
  });
}
