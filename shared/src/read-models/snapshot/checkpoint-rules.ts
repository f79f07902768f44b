/** Builds the channel parts of a checkpoint, and keeps erased messages out of it. */
import { amendmentOf } from "../../chat/amendment.ts";
import { fileKind, fileOf } from "../../chat/file.ts";
import { sortBatch } from "../../chat/segment.ts";
import { seqOf, type VersionVector } from "../../clock/version-vector.ts";
import { compareStamps } from "../../crdt/crdt.ts";
import { type Authors, distanceToPost, signedId } from "../../crdt/op/amendment.ts";
import type { Message } from "../../crdt/op/channel.ts";
import {
  type Erasure,
  isByAuthor,
  isEditOf,
  isErasure,
  isRepost,
  missingMessages,
  placeholdersFor,
  type Repost,
  stampsOf,
} from "../../crdt/op/erasure.ts";
import { type OrderKey, orderKey } from "../../crdt/order-key.ts";
import type { CheckpointRules, CheckpointStep } from "../../device/snapshot/checkpoint-builder.ts";
import {
  decodeMessages,
  encodeMessages,
  type SnapshotOperation,
} from "../../device/snapshot/contents.ts";
import { type ChannelPart, messagesIn, type SegmentPart } from "../../device/snapshot/manifest.ts";
import type { DocumentId } from "../../id/id.ts";
import { operationsMax } from "../../log/plain.ts";
import { effectsOf } from "../entry-effects.ts";
import { manifestModelOf } from "../operation-kinds.ts";
import { disappears } from "../expiring.ts";
import { counted } from "../message-rows.ts";
import type { ChannelCounts } from "../../device/snapshot/channel-format.ts";
import { withoutErasedTexts } from "./catalog-texts.ts";
import { mergeIntoSegments } from "./channel-segments.ts";

/** Nothing shows this text, but it is part of the digests of stored snapshots. */
const removedByOwner = "(Removed by an owner)";

export const checkpointRules: CheckpointRules = {
  // Some devices will have erased a disappearing entry already.
  omits: disappears,
  finish: withoutErasedTexts,
  async addMessages(step, operations) {
    for (const [document, messages] of effectsOf(operations, manifestModelOf).messages) {
      step.put(await foldChannel(step, document, messages));
    }
  },
  async erase(step, document, all, store) {
    const authors: Authors = {
      memberOf: (log) => step.ports.authorOf?.(log),
      isByOwner: (operation) => step.ports.isByOwner?.(operation) === true,
      signerOf: (log) => step.signerOf(log),
    };
    const { operations, due } = withoutErased(authors, step.vector, all);
    const reposted = withAppliedReposts(authors, step.vector, operations);
    await store(reposted.operations);
    const missing = await lackedMessages(step, authors, document, reposted.due);
    if (missing.length > 0) step.put(await foldChannel(step, document, missing));
    const channel = await withPlaceholders(step, authors, document, due);
    if (channel !== undefined) step.put(channel);
  },
};

/**
 * Filters the edits, files, facts and reply links of erased messages out of a channel's parked operations.
 * It also returns the erasures that are still to be applied to the messages. An applied erasure is
 * marked by removing its time, so those in older versions' checkpoints get applied too.
 */
function withoutErased(
  authors: Authors,
  applied: VersionVector,
  all: readonly SnapshotOperation[],
): { readonly operations: readonly SnapshotOperation[]; readonly due: readonly Erasure[] } {
  const erased = new Set<OrderKey>();
  const erasedFiles = new Set<OrderKey>();
  const due: Erasure[] = [];
  const marked = all.map((operation) => {
    const op = amendmentOf(operation);
    if (op?.kind !== "erase") return operation;
    const erasure = { ...operation, op };
    if (!isErasure(authors, erasure)) return operation;
    (op.isFile ? erasedFiles : erased).add(orderKey(op.message));
    if (operation.timeMs === undefined || stampsOf(authors, applied, erasure).length === 0)
      return operation;
    due.push(erasure);
    return { ...operation, timeMs: undefined };
  });
  const isErased = (operation: SnapshotOperation): boolean => {
    const { id, lamport, kind } = operation;
    const op = amendmentOf(operation);
    if (op?.kind === "edit" || op?.kind === "repost")
      return erased.has(orderKey(op.message)) && isEditOf(authors, op.message, { id, lamport, op });
    const file = kind === fileKind ? fileOf(operation) : undefined;
    if (file && erasedFiles.has(orderKey({ id: signedId(authors, id), lamport }))) return true;
    const back = distanceToPost(op) ?? file?.back;
    if (back === undefined) return false;
    return erased.has(
      orderKey({ id: signedId(authors, { ...id, index: id.index - back }), lamport }),
    );
  };
  return {
    operations:
      erased.size + erasedFiles.size === 0 ? all : marked.filter((each) => !isErased(each)),
    due,
  };
}

/** Marks reposts as `withoutErased` marks erasures, and returns those that were not marked yet. */
function withAppliedReposts(
  authors: Authors,
  applied: VersionVector,
  all: readonly SnapshotOperation[],
): { readonly operations: readonly SnapshotOperation[]; readonly due: readonly Repost[] } {
  const due: Repost[] = [];
  const operations = all.map((operation) => {
    const op = operation.timeMs === undefined ? undefined : amendmentOf(operation);
    if (op?.kind !== "repost") return operation;
    const repost = { ...operation, op };
    if (!isRepost(authors, repost) || stampsOf(authors, applied, repost).length === 0)
      return operation;
    due.push(repost);
    return { ...operation, timeMs: undefined };
  });
  return { operations, due };
}

async function lackedMessages(
  step: CheckpointStep,
  authors: Authors,
  document: DocumentId,
  reposts: readonly Repost[],
): Promise<Message[]> {
  const held = step.channel(document);
  const keys = reposts.flatMap((repost) => stampsOf(authors, step.vector, repost).map(orderKey));
  const segments = keys.flatMap(
    (key) => held?.segments.findLast(({ first }) => first <= key) ?? [],
  );
  const stored: Message[] = [];
  for (const segment of new Set(segments))
    stored.push(...(await step.open(segment, decodeMessages)));
  return withinLogs(step, held, missingMessages(authors, step.vector, reposts, stored));
}

/** A manifest that gives a log more messages than its entries can hold would not decode. */
const withinLogs = (
  { vector }: CheckpointStep,
  held: ChannelPart | undefined,
  added: readonly Message[],
): Message[] =>
  [...Map.groupBy(added, ({ id }) => id.replica)].flatMap(([log, messages]) =>
    messages.slice(0, seqOf(vector, log) * operationsMax - (held?.authors.get(log)?.count ?? 0)),
  );

/** The channel with placeholders for these messages; undefined if there are none. */
async function withPlaceholders(
  step: CheckpointStep,
  authors: Authors,
  document: DocumentId,
  erasures: readonly Erasure[],
): Promise<ChannelPart | undefined> {
  const { vector } = step;
  const held = step.channel(document);
  let open: { readonly segment: SegmentPart; readonly messages: readonly Message[] } | undefined;
  const find = async (key: OrderKey): Promise<Message[]> => {
    const segment = held?.segments.findLast(({ first }) => first <= key);
    if (segment === undefined) return [];
    if (open?.segment !== segment)
      open = { segment, messages: await step.open(segment, decodeMessages) };
    return open.messages.filter((message) => orderKey(message) === key);
  };
  const byAuthors = new Set(
    erasures
      .filter(({ id, op }) => isByAuthor(authors, id.replica, op.message))
      .map(({ op }) => orderKey(op.message)),
  );
  const added: Message[] = [];
  const replaced: Message[] = [];
  for (const erasure of erasures.toSorted((a, b) => compareStamps(a.op.message, b.op.message))) {
    const stamps = stampsOf(authors, vector, erasure);
    const stored: Message[] = [];
    for (const stamp of stamps) stored.push(...(await find(orderKey(stamp))));
    // The author's own erasure wins, in whichever step it comes.
    const isAuthors =
      byAuthors.has(orderKey(erasure.op.message)) || stored.some(({ text }) => text === "");
    const text = isAuthors ? "" : removedByOwner;
    const placeholders = placeholdersFor(erasure, stamps, stored);
    (stored.length > 0 ? replaced : added).push(...placeholders.map((each) => ({ ...each, text })));
  }
  const possible = withinLogs(step, held, added);
  if (possible.length + replaced.length === 0) return undefined;
  return foldChannel(step, document, possible, replaced);
}

async function foldChannel(
  step: CheckpointStep,
  document: DocumentId,
  batch: readonly Message[],
  replacements: readonly Message[] = [],
): Promise<ChannelPart> {
  const held = step.channel(document);
  const messages = sortBatch(batch);
  const { suite } = step.ports.keyring;
  const segments = await mergeIntoSegments<SegmentPart>(
    {
      suite,
      open: (segment) => step.open(segment, decodeMessages),
      make: async (piece) => {
        const [first] = piece;
        if (first === undefined) throw new Error("a segment has no messages");
        const stored = await step.seal(document, encodeMessages(piece));
        return { first: orderKey(first), count: piece.length, ...stored };
      },
      ...(step.ports.cutLimits && { limits: step.ports.cutLimits }),
    },
    held?.segments ?? [],
    replacements.length === 0 ? messages : sortBatch([...messages, ...replacements]),
  );
  const before: ChannelCounts | undefined = held && { ...held, count: messagesIn(held) };
  const { newest, authors } = counted(before, messages);
  return { kind: "channel", document, newest, authors, segments };
}
