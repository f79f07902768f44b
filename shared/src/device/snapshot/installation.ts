/**
 * Installs a snapshot: it replaces a device's derived rows with the parts that the snapshot's
 * manifest lists. Parts that have not arrived are reported as pending (pending-rows.ts), but all
 * counts are correct from the start. Later entries can be applied before or after any part arrives.
 * It also splits forked logs (two entries signed at one position) into a log and a branch.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed, Malformed } from "../../bytes/malformed.ts";
import { type OrderKey, orderKey } from "../../crdt/order-key.ts";
import type { BlobId, DocumentId, ReplicaId, SpaceTag } from "../../id/id.ts";
import { branchesForkedFrom } from "../../log/branch.ts";
import type { LogHead, Split } from "../../log/store.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { appliedStores, applyOperations, applyDeferred, type Projection } from "../applying.ts";
import { stateForRedelivery } from "../redelivery.ts";
import { putForkProof, readHead } from "../device-log.ts";
import { beginningWith, partOf } from "../key.ts";
import type { Writing } from "../kv.ts";
import { beginLog } from "../log-beginning.ts";
import { putOperation } from "../operation-rows.ts";
import { splitLog } from "../log-split.ts";
import { hashAt, headOf, type HeadRow, headRow } from "../segment-rows.ts";
import type { AppliedState, SplitOutcome } from "../store.ts";
import { stores } from "../stores.ts";
import { forgetNamed, continueInBranch, writerRow } from "../writer-rows.ts";
import {
  decodeOperations,
  decodeSegment,
  decodeSessions,
  inheritedNonces,
  type SegmentContent,
  type Sessions,
  type SnapshotOperation,
} from "./contents.ts";
import {
  appliedStateOf,
  type ChannelPart,
  encodeManifest,
  essentialsOf,
  type Manifest,
  type ManifestLog,
  messagesIn,
  partDigest,
  type Stored,
} from "./manifest.ts";
import {
  type PendingName,
  type PendingRow,
  pendingRow,
  type PendingSegment,
  nameOfPending,
  putPending,
} from "./pending-rows.ts";
import { putInstalledSnapshot, type InstalledSnapshot } from "./stored-snapshots.ts";
import { putSnapshot, restartTails } from "./restart-tails.ts";
import { isBranchOf, ambiguousLogs } from "./ambiguous-logs.ts";
import { appendRebased, dropReplaced } from "./rebase-rows.ts";
import { type OwnLogState, type Rebase, replacesUnsent } from "./unsent.ts";

/** Re-exported so that it shares this lazily loaded chunk. */
export { readSpares } from "../spare-reading.ts";

/** A snapshot that is ready to install. */
export interface Installation {
  readonly manifest: Manifest;
  /**
   * The decrypted objects, keyed by identity of the manifest's references. It must include all
   * `essentialsOf` the manifest. CRDT snapshots are not verified here, because that needs the
   * engines.
   */
  readonly given: ReadonlyMap<Stored, Uint8Array>;
  /** The installation time, for display. */
  readonly appliedAtMs: number;
  /** The chunks of the published manifest, kept to serve other devices. */
  readonly root: readonly BlobId[];
  /** Set if no other member has confirmed the snapshot. */
  readonly unconfirmed: InstalledSnapshot | undefined;
  /** The installation fails if it would replace unsent entries of this log. */
  readonly own?: OwnLogState;
  /** Replaces that log instead. The installation fails if the log has grown since. */
  readonly rebase?: Rebase;
}

/** An installation whose objects are decoded and verified against the manifest. */
export interface Prepared extends Installation {
  readonly sessions: Sessions;
  readonly contents: ReadonlyMap<Stored, Content>;
}

type Content =
  | (SegmentContent & { readonly kind: "messages" })
  | { readonly kind: "operations"; readonly operations: readonly SnapshotOperation[] }
  | { readonly kind: "engine"; readonly bytes: Uint8Array };

/** Decodes the given objects outside a transaction. `Malformed` if one is not the manifest's. */
export function prepare(suite: VerifyingSuite, installation: Installation): Prepared | Malformed {
  const { manifest, given } = installation;
  for (const stored of essentialsOf(manifest)) {
    if (!given.has(stored)) throw new Error("the installation lacks an essential object");
  }
  const replicas = manifest.logs.map(({ replica }) => replica);
  const contents = new Map<Stored, Content>();
  const take = (row: PendingRow | (Stored & { readonly kind: "operations" }), stored: Stored) => {
    const bytes = given.get(stored);
    if (bytes === undefined) return undefined;
    const content = contentOf(suite, row, bytes, replicas);
    if (isMalformed(content)) return content;
    contents.set(stored, content);
    return undefined;
  };
  const bytes = given.get(manifest.sessions) ?? new Uint8Array();
  const sessions = checked(suite, manifest.sessions, bytes) ?? decodeSessions(bytes);
  if (isMalformed(sessions)) return sessions;
  for (const part of manifest.parts) {
    if (part.kind !== "channel") {
      const malformed = take(part, part);
      if (malformed !== undefined) return malformed;
      continue;
    }
    for (const [at, segment] of part.segments.entries()) {
      const malformed = take(segmentRow(part, at), segment);
      if (malformed !== undefined) return malformed;
    }
  }
  return { ...installation, sessions, contents };
}

function segmentRow({ segments, newest }: ChannelPart, at: number): PendingSegment {
  const segment = segments[at];
  if (segment === undefined) throw new Error(`no segment ${at} of ${segments.length}`);
  const { digest, object, first, count } = segment;
  // Bound the last segment, so that newer messages do not wait for it.
  const before = segments[at + 1]?.first ?? (`${newest}\0` as OrderKey);
  return { kind: "segment", digest, object, first, count, before };
}

function contentOf(
  suite: VerifyingSuite,
  row: PendingRow | (Stored & { readonly kind: "operations" }),
  bytes: Uint8Array,
  replicas: readonly ReplicaId[],
): Content | Malformed {
  if (row.kind === "engine") return { kind: "engine", bytes };
  const other = checked(suite, row, bytes);
  if (other !== undefined) return other;
  if (row.kind === "segment") {
    const segment = decodeSegment(bytes, replicas);
    return isMalformed(segment) ? segment : messagesAt(row, segment);
  }
  const operations = decodeOperations(bytes, replicas);
  return isMalformed(operations) ? operations : { kind: "operations", operations };
}

const checked = (
  suite: VerifyingSuite,
  { digest }: Stored,
  bytes: Uint8Array,
): Malformed | undefined =>
  equalBytes(partDigest(suite, bytes), digest)
    ? undefined
    : new Malformed("an object does not match its digest");

/** Checks that the messages fit the segment's key range, or lookups would miss them. */
function messagesAt(
  { first, count, before }: PendingSegment,
  { messages, operations }: SegmentContent,
): Content | Malformed {
  const [oldest, newest] = [messages[0], messages.at(-1)];
  const fitsSegment =
    oldest !== undefined &&
    newest !== undefined &&
    messages.length === count &&
    orderKey(oldest) === first &&
    (before === undefined || orderKey(newest) < before);
  return fitsSegment
    ? { kind: "messages", messages, operations }
    : new Malformed("a segment does not match its range");
}

// In the database

/** The stores that `install` and `fill` change, those of `applyDeferred` among them. */
export const installedStores = (projection: Projection): readonly string[] => [
  stores.sessions,
  ...appliedStores(projection),
  stores.snapshots,
  stores.pending,
  stores.checkpoints,
];

/** Aborts an installation if a manifest's head conflicts with a stored entry or branch. */
export class Forked extends Error {}

/**
 * Prunes each log to the manifest's head. A stored log whose branch only the manifest can identify
 * is deleted. If the own log equals one of the manifest's branches, writing continues there. Throws
 * `Forked`.
 */
export async function beginLogs(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  { manifest, own, rebase }: Installation,
): Promise<void> {
  if (rebase !== undefined && !(await dropReplaced(tx, space, rebase))) throw new Forked();
  const rows = await tx.range(stores.heads, beginningWith(space));
  const heads = rows.map(({ key, value }) => headOf(partOf<ReplicaId>(key, 1), value as HeadRow));
  if (own !== undefined && replacesUnsent(manifest, heads, own)) throw new Forked();
  const moved = ambiguousLogs(manifest, heads);
  for (const head of heads.filter(({ replica }) => moved.has(replica))) {
    const { replica } = head;
    const writer = await writerRow(tx, space, replica);
    if (writer !== undefined && writer.next === undefined) {
      const into = isBranchOf(manifest, head);
      if (into === undefined) throw new Forked();
      await continueInBranch(tx, space, replica, { replica: into.replica, to: into.seq });
    }
    const { from, before } = beginningWith(space, replica);
    tx.deleteRange(stores.segments, from, before);
    tx.deleteRange(stores.sessions, from, before);
    tx.delete(stores.heads, [space, replica]);
    await forgetNamed(tx, space, replica);
  }
  const staying = heads.filter(({ replica }) => !moved.has(replica));
  // Compare first, because pruning removes the hashes.
  for (const log of manifest.logs) {
    if (await isOfBranch(tx, suite, space, log, staying)) throw new Forked();
  }
  for (const log of manifest.logs) {
    const begun = await beginLog(tx, suite, space, log);
    if (begun.kind === "fork") throw new Forked();
  }
  if (rebase !== undefined) await appendRebased(tx, suite, space, rebase);
}

/** Whether the manifest's head of this log is stored here as part of a branch. */
async function isOfBranch(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  log: ManifestLog,
  heads: readonly LogHead[],
): Promise<boolean> {
  for (const { replica, from, to } of branchesForkedFrom(heads, log)) {
    const head = await headRow(tx, space, replica);
    if (head === undefined || log.seq < from - 1 || log.seq > to) continue;
    const hash = await hashAt({ tx, suite, space, replica, head }, log.seq);
    if (equalBytes(hash, log.hash)) return true;
  }
  return false;
}

/**
 * Replaces all derived data of the space with the manifest's contents. Drafts, receipts and the
 * cached catalog are kept. Returns the new delivery state, numbered `version`.
 */
export async function install(
  projection: Projection,
  tx: Writing,
  space: SpaceTag,
  { manifest, sessions, contents, appliedAtMs, root, unconfirmed }: Prepared,
  version: number,
): Promise<AppliedState> {
  const { from, before } = beginningWith(space);
  for (const store of replacedStores(projection)) tx.deleteRange(store, from, before);
  const documents = manifest.parts.flatMap((part) => (part.kind === "engine" ? part.document : []));
  await restartTails(tx, space, documents);
  for (const { replica, timeMs } of manifest.logs) {
    if (timeMs !== undefined) tx.put(stores.clocks, [space, replica], timeMs);
  }
  for (const opened of [sessions, inheritedNonces(manifest.logs, sessions)]) {
    for (const [replica, nonces] of opened) {
      for (const [seq, nonce] of nonces) tx.put(stores.sessions, [space, replica, seq], nonce);
    }
  }
  for (const part of manifest.parts) {
    const { document } = part;
    const put = async (row: PendingRow, stored: Stored) => {
      const content = contents.get(stored);
      if (content === undefined) putPending(tx, space, document, row);
      else await place(projection, tx, space, document, row, content, appliedAtMs);
    };
    switch (part.kind) {
      case "channel": {
        const { newest, authors } = part;
        const counts = { count: messagesIn(part), newest, authors };
        projection.restoreCounts?.(tx, space, document, counts);
        for (const [at, segment] of part.segments.entries()) {
          await put(segmentRow(part, at), segment);
        }
        break;
      }
      case "engine": {
        const { digest, object, vector } = part;
        await put({ kind: "engine", digest, object, vector }, part);
        break;
      }
      case "parked": {
        const { digest, object } = part;
        await put({ kind: "parked", digest, object }, part);
        break;
      }
      case "operations":
        putOperations(tx, stores.operations, space, document, contents.get(part), appliedAtMs);
        break;
    }
  }
  await applyDeferred(projection, tx, space);
  putInstalledSnapshot(tx, space, { manifest: encodeManifest(manifest), root }, unconfirmed);
  return appliedStateOf(manifest, version);
}

/** Clears all derived data of the space, so that entries are applied again from the start. */
export async function begin(projection: Projection, tx: Writing, space: SpaceTag): Promise<void> {
  const { from, before } = beginningWith(space);
  for (const store of replacedStores(projection)) tx.deleteRange(store, from, before);
  await restartTails(tx, space);
  tx.delete(stores.checkpoints, space);
}

/** The stores that are cleared entirely. `restartTails` handles tails and snapshots. */
const replacedStores = (projection: Projection): readonly string[] => [
  stores.clocks,
  ...projection.stores,
  stores.operations,
  stores.deferred,
  stores.pending,
];

/**
 * Splits a forked log (`DeviceStore.takeApart`). The transaction must include the appending stores,
 * `writers`, `applied` and `installedStores`. Throws `Forked` if `foundation` does not fit.
 */
export async function takeApart(
  ...[projection, tx, suite, space, applied, split, ...rest]: Parameters<typeof splitWithoutProof>
): Promise<SplitOutcome> {
  const off = await splitWithoutProof(projection, tx, suite, space, applied, split, ...rest);
  return off.kind === "split" ? putForkProof(tx, suite, space, split, off) : off;
}

async function splitWithoutProof(
  projection: Projection,
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  applied: AppliedState,
  split: Split,
  isOwn: boolean,
  foundation: Prepared | undefined,
): Promise<SplitOutcome> {
  const { replica, branch, into } = split;
  const isApplied = (applied.vector.get(replica) ?? 0) >= branch.seq;
  const isWhole = !isApplied || (await holdsAll(tx, space));
  if (!isWhole && foundation === undefined) return { kind: "stuck" };
  if (isOwn) {
    const [own, held] = [await readHead(tx, space, replica), await readHead(tx, space, into)];
    // The own entries would be dropped, although the pruned branch may not have included them.
    if (own !== undefined && held !== undefined && own.to < held.from - 1) return { kind: "moved" };
  }
  const off = await splitLog(tx, suite, space, split);
  if (off.kind === "moved") return off;
  await forgetNamed(tx, space, replica);
  if (isOwn) await continueInBranch(tx, space, replica, off.branch);
  if (!isApplied) return off;
  const start = isWhole ? undefined : foundation;
  const restarted = await restart(projection, tx, suite, space, applied, start);
  tx.put(stores.applied, space, stateForRedelivery(applied, restarted, split));
  if (isWhole) return off;
  // The installation may have pruned the logs, so read the heads again.
  const [rest, held] = [await readHead(tx, space, replica), await readHead(tx, space, into)];
  return { kind: "split", rest, branch: held ?? off.branch };
}

/**
 * Replaces the derived data with that of `foundation`, or with nothing. Returns the state from which
 * delivery continues. Throws `Forked`.
 */
export async function restart(
  projection: Projection,
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  applied: AppliedState,
  foundation: Prepared | undefined,
): Promise<AppliedState> {
  const version = applied.version + 1;
  if (foundation === undefined) {
    await begin(projection, tx, space);
    return { version, vector: new Map(), frontier: [], lamport: 0 };
  }
  await beginLogs(tx, suite, space, foundation);
  return install(projection, tx, space, foundation, version);
}

/** Whether no log is pruned. A branch starts at its own first entry. */
export async function holdsAll(tx: Writing, space: SpaceTag): Promise<boolean> {
  const rows = await tx.range(stores.heads, beginningWith(space));
  return rows.every(({ value }) => {
    const { from, branch } = value as HeadRow;
    return from <= (branch?.seq ?? 1);
  });
}

/**
 * Stores a pending part, regardless of entries applied since. `moved`: the part is not pending.
 * `refused`: the bytes do not match the manifest.
 */
export async function fill(
  projection: Projection,
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  { document, name }: { readonly document: DocumentId; readonly name: PendingName },
  bytes: Uint8Array,
  replicas: readonly ReplicaId[],
  appliedAtMs: number,
): Promise<"applied" | "moved" | "refused"> {
  const row = await pendingRow(tx, space, document, name);
  if (row === undefined) return "moved";
  const content = contentOf(suite, row, bytes, replicas);
  if (isMalformed(content)) return "refused";
  tx.delete(stores.pending, [space, document, nameOfPending(row)]);
  await place(projection, tx, space, document, row, content, appliedAtMs);
  if (row.kind === "parked") await applyDeferred(projection, tx, space);
  return "applied";
}

async function place(
  projection: Projection,
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  row: PendingRow,
  content: Content,
  appliedAtMs: number,
): Promise<void> {
  switch (content.kind) {
    case "messages": {
      await projection.restoreMessages?.(tx, space, document, content.messages, appliedAtMs);
      const context = { document, appliedAtMs, nonceAt: () => undefined };
      const placed = content.operations.map((operation) => ({ ...operation, ...context }));
      await applyOperations(projection, tx, space, placed);
      break;
    }
    case "engine":
      if (row.kind !== "engine") throw new Error(`a ${row.kind} part holds a CRDT snapshot`);
      await putSnapshot(tx, space, document, content.bytes, row.vector);
      break;
    case "operations":
      putOperations(tx, stores.deferred, space, document, content, appliedAtMs);
      break;
  }
}

function putOperations(
  tx: Writing,
  store: "operations" | "parked",
  space: SpaceTag,
  document: DocumentId,
  content: Content | undefined,
  appliedAtMs: number,
): void {
  if (content?.kind !== "operations") throw new Error(`the ${store} part was not loaded`);
  for (const operation of content.operations) {
    putOperation(tx, store, space, document, { ...operation, appliedAtMs });
  }
}
