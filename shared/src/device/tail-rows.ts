/**
 * Stores a CRDT document (a Yjs note or the Automerge catalog) as a snapshot plus a "tail" of later
 * updates. Updates are numbered from 1 in the order applied, and stored several to a row. Code that
 * has the CRDT engine loaded should compact the tail once it reaches `tailUpdatesMax`.
 */
import type { VersionVector } from "../clock/version-vector.ts";
import type { Stamp } from "../crdt/crdt.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { packUpdates, type UpdateColumns, unpackUpdates } from "./packed-rows.ts";
import { beginningWith, partOf } from "./key.ts";
import type { Reading, Writing } from "./kv.ts";
import { isEnginePending } from "./snapshot/pending-rows.ts";
import { stores } from "./stores.ts";

/** The tail length at which compaction is due. Loading more updates causes a noticeable delay. */
const tailUpdatesMax = 500;
/** Compaction is also due once a tail has this size, and that of the snapshot before it. */
export const tailBytesMax = 131_072;

/** A catalog change (`0x20`) or note update (`0x40`), with the inputs of its CRDT peer id. */
export interface TailUpdate extends Stamp {
  readonly kind: number;
  /** The whole payload: peer ‖ change or update. */
  readonly payload: Uint8Array;
  /** The nonce of the writer session that the payload's peer reference points to. */
  readonly nonce: Uint8Array;
  /** The author's last known wall clock, for display. */
  readonly timeMs: number | undefined;
  readonly appliedAtMs: number;
}

export interface DocumentState {
  readonly snapshot: Snapshot | undefined;
  /** After the snapshot, in order. */
  readonly updates: readonly TailUpdate[];
  /** Number of the last update; 0 if there is none. */
  readonly upTo: number;
  /** The snapshot has not arrived, so `snapshot` is undefined and the document cannot load yet. */
  readonly pending: boolean;
}

export interface Snapshot {
  /** In the CRDT engine's own format. */
  readonly bytes: Uint8Array;
  /** Number of the last update in it. */
  readonly upTo: number;
  /** For each replica, the last entry whose update is included. */
  readonly vector: VersionVector;
}

/** The size of a document's tail, for deciding when to compact it. */
export interface TailLength {
  readonly document: DocumentId;
  readonly updates: number;
  readonly bytes: number;
  readonly upTo: number;
  /** The last edit's time by its author's clock. Undefined in rows that predate this field. */
  readonly changedMs: number | undefined;
  readonly wantsSnapshot: boolean;
}

export interface DocumentRow {
  /** The numbers of the last update overall, and of the last update in the snapshot. */
  readonly last: number;
  readonly snapshot: number;
  /** The total size of the tail's payloads. */
  readonly bytes: number;
  /** Key number of the newest row of the tail; 0 if there is none. */
  readonly newest: number;
  /** As in `TailLength`. */
  readonly changedMs?: number;
  /** Set if the last compaction left more than `tailBytesMax`. */
  readonly snapshotBytes?: number;
}

/** What a row of `tails` holds. Its key has the number of the first update. */
type TailRow = readonly TailUpdate[];

/** Rows are small, because each append rewrites the newest one. */
const rowLimits = { updatesMax: 64, bytesMax: 16_384 } as const;

export async function appendUpdates(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  updates: readonly TailUpdate[],
): Promise<void> {
  const before = await documentRow(tx, space, document);
  let newest = before.newest;
  let row = newest === 0 ? [] : [...(await tailRow(tx, space, document, newest))];
  let rowBytes = payloadBytes(row);
  const put = () => tx.put(stores.tails, [space, document, newest], packUpdates(row));
  let last = before.last;
  for (const update of updates) {
    const { length } = update.payload;
    const isFull = row.length >= rowLimits.updatesMax || rowBytes + length > rowLimits.bytesMax;
    if (newest === 0 || (isFull && row.length > 0)) {
      if (row.length > 0 && last > before.last) put();
      newest = last + 1;
      row = [];
      rowBytes = 0;
    }
    row.push(update);
    rowBytes += length;
    last++;
  }
  put();
  const bytes = before.bytes + payloadBytes(updates);
  const changedMs = updates.reduce(
    (latest, { timeMs, appliedAtMs }) => Math.max(latest, timeMs ?? appliedAtMs),
    before.changedMs ?? 0,
  );
  tx.put(stores.documents, [space, document], { ...before, last, bytes, newest, changedMs });
}

/**
 * Replaces the updates up to `upTo` with a snapshot. Returns false if the stored snapshot covers at
 * least as much, or if one is pending and the full state is therefore unknown.
 */
export async function replaceTail(
  tx: Writing,
  space: SpaceTag,
  document: DocumentId,
  bytes: Uint8Array,
  upTo: number,
): Promise<boolean> {
  const row = await documentRow(tx, space, document);
  if (upTo > row.last) throw new Error(`snapshot ${upTo} is beyond the last update ${row.last}`);
  if (upTo <= row.snapshot || (await isEnginePending(tx, space, document))) return false;
  const before = await snapshotOf(tx, space, document);
  const vector = new Map<ReplicaId, number>(before?.vector);
  let newest = row.newest;
  let left = row.bytes;
  for (const { first, updates } of await tailFrom(tx, space, document, row.snapshot + 1)) {
    if (first > upTo) break;
    const covered = updates.slice(0, upTo - first + 1);
    // A log is applied in order, so the last assignment is the highest.
    for (const { id } of covered) vector.set(id.replica, id.seq);
    left -= payloadBytes(covered);
    tx.delete(stores.tails, [space, document, first]);
    const rest = updates.slice(covered.length);
    if (rest.length > 0) tx.put(stores.tails, [space, document, upTo + 1], packUpdates(rest));
    if (first === newest) newest = rest.length > 0 ? upTo + 1 : 0;
  }
  const snapshot: Snapshot = { bytes, upTo, vector };
  tx.put(stores.snapshots, [space, document], snapshot);
  const { snapshotBytes: _, ...unchanged } = row;
  const size = bytes.length > tailBytesMax && { snapshotBytes: bytes.length };
  const after: DocumentRow = { ...unchanged, ...size, snapshot: upTo, bytes: left, newest };
  tx.put(stores.documents, [space, document], after);
  return true;
}

export async function documentState(
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
): Promise<DocumentState> {
  const [row, snapshot, pending, rows] = await Promise.all([
    documentRow(tx, space, document),
    snapshotOf(tx, space, document),
    isEnginePending(tx, space, document),
    // A snapshot deletes the updates that it covers.
    tx.range(stores.tails, beginningWith(space, document)),
  ]);
  const updates = rows.flatMap(({ value }) => unpackUpdates(value as UpdateColumns));
  return { snapshot, updates, upTo: row.last, pending };
}

/**
 * The updates numbered above `after`. Undefined if some were compacted into a snapshot; the caller
 * must then reload the document, unless it already has them all.
 */
export async function updatesAfter(
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
  after: number,
): Promise<{ readonly updates: readonly TailUpdate[]; readonly upTo: number } | undefined> {
  const row = await documentRow(tx, space, document);
  if (after < row.snapshot) return undefined;
  const rows = await tailFrom(tx, space, document, after + 1);
  const updates = rows.flatMap(({ first, updates: all }) =>
    all.slice(Math.max(0, after + 1 - first)),
  );
  return { updates, upTo: row.last };
}

export const tailsPerRead = 250;

/** The first `tailsPerRead` documents whose ids follow `after`. */
export async function tailLengths(tx: Reading, space: SpaceTag, after = ""): Promise<TailLength[]> {
  const rows = await tx.range(stores.documents, {
    ...beginningWith(space),
    from: [space, `${after}0`],
    limit: tailsPerRead,
  });
  return Promise.all(
    rows.map(async ({ key, value }) => {
      const { last, snapshot, bytes, changedMs, snapshotBytes } = value as DocumentRow;
      const document = partOf<DocumentId>(key, 1);
      const updates = last - snapshot;
      const isLong = updates >= tailUpdatesMax || bytes >= (snapshotBytes ?? tailBytesMax);
      const wantsSnapshot = isLong && !(await isEnginePending(tx, space, document));
      return { document, updates, bytes, upTo: last, changedMs, wantsSnapshot };
    }),
  );
}

/** The rows in order, starting with the one that contains update `from`. */
async function tailFrom(
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
  from: number,
): Promise<{ readonly first: number; readonly updates: TailRow }[]> {
  const whole = beginningWith(space, document);
  const [begin] = await tx.range(stores.tails, {
    from: whole.from,
    before: [space, document, from + 1],
    reverse: true,
    limit: 1,
  });
  const rows = await tx.range(stores.tails, {
    from: begin?.key ?? whole.from,
    before: whole.before,
  });
  return rows.map(({ key, value }) => ({
    first: partOf<number>(key, 2),
    updates: unpackUpdates(value as UpdateColumns),
  }));
}

async function tailRow(
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
  first: number,
): Promise<TailRow> {
  const row = await tx.get(stores.tails, [space, document, first]);
  if (row === undefined) throw new Error(`the tail of ${document} has no row ${first}`);
  return unpackUpdates(row as UpdateColumns);
}

export const documentRow = async (
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
): Promise<DocumentRow> =>
  ((await tx.get(stores.documents, [space, document])) as DocumentRow | undefined) ?? noDocument;

const noDocument: DocumentRow = { last: 0, snapshot: 0, bytes: 0, newest: 0 };

const snapshotOf = async (
  tx: Reading,
  space: SpaceTag,
  document: DocumentId,
): Promise<Snapshot | undefined> =>
  (await tx.get(stores.snapshots, [space, document])) as Snapshot | undefined;

function payloadBytes(updates: readonly TailUpdate[]): number {
  let bytes = 0;
  for (const { payload } of updates) bytes += payload.length;
  return bytes;
}
