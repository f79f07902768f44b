/**
 * Compacts a Yjs room by applying its updates to a document, which drops deleted and overwritten
 * content. This is the only place where the relay runs Yjs on them, and it runs in a worker
 * (`compaction-worker.ts`).
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import * as Y from "yjs";
import { emptied, halves } from "./edited-runs.ts";
import { encodeParts, MergedUpdates } from "./merged-updates.ts";
import { decodeSnapshot, encodeSnapshot, type Snapshot } from "./snapshot.ts";
import { readUpdate, type StructRun, type Update } from "./update.ts";

export interface CompactionInput {
  /** The stored snapshot, still encoded. */
  readonly snapshot: Uint8Array | undefined;
  /** The updates after the snapshot. */
  readonly updates: readonly Uint8Array[];
  /** If false, updates are merged without Yjs, which crafted input can keep busy for hours. */
  readonly throughDocument: boolean;
}

export interface Compacted {
  readonly snapshot: Uint8Array;
  /** The number of structs that Yjs could not apply, and whose content was dropped. */
  readonly leftOut: number;
}

export async function compact(input: CompactionInput): Promise<Compacted> {
  const { snapshot, updates, throughDocument } = input;
  const base = snapshot === undefined ? nothing : heldIn(await decodeSnapshot(snapshot));
  const parts = [base, ...updates.map(read)];
  const whole = merged(parts);
  if (!throughDocument) return { snapshot: encodeSnapshot(whole), leftOut: 0 };
  const taken = applyWithYjs(whole);
  if (taken !== undefined) return { snapshot: encodeSnapshot(taken), leftOut: 0 };
  return withoutBroken(parts.flatMap(piecesOf));
}

const nothing: Update = { structs: [], deletions: [] };

const heldIn = ({ runs, deletions }: Snapshot): Update => ({
  structs: runs,
  deletions: [...deletions.ranges()],
});

/** Updates are validated before they are stored, so a parse error means corruption. */
function read(bytes: Uint8Array): Update {
  const update = readUpdate(bytes);
  if (isMalformed(update)) throw update;
  return update;
}

function merged(updates: readonly Update[]): Update {
  const all = new MergedUpdates();
  for (const update of updates) all.add(update);
  return all.whole();
}

/** Applies the update to a new document and re-encodes it. Undefined if Yjs throws. */
function applyWithYjs(update: Update): Update | undefined {
  const doc = new Y.Doc({ guid: "" });
  // Yjs's cleanup depends on what a document has seen, and would remove formatting marks that
  // clients still rely on.
  doc.on("afterTransaction", (transaction) => {
    transaction._needFormattingCleanup = false;
  });
  const { structs, deletions } = update;
  const remove = (): void => Y.applyUpdate(doc, encodeParts({ structs: [], deletions }));
  try {
    let deep: Y.Item[] = [];
    doc.transact((transaction) => {
      Y.applyUpdate(doc, encodeParts({ structs, deletions: [] }));
      deep = tooDeep(doc);
      if (deep.length === 0) remove();
      keepLastUnderKeys(transaction);
    });
    if (deep.length > 0) {
      deleteDeepestFirst(doc, deep);
      remove();
    }
    return read(Y.encodeStateAsUpdate(doc));
  } catch {
    return undefined;
  }
}

/**
 * Deletes all but the last value under each map key or attribute. Only that one is readable. A
 * crafted update can leave others alive, and Yjs then throws when their parent is deleted.
 */
function keepLastUnderKeys(transaction: Y.Transaction): void {
  for (const structs of transaction.doc.store.clients.values()) {
    // Splitting an item lengthens the list during the loop.
    for (let at = 0; at < structs.length; at++) {
      const item = structs[at];
      if (!(item instanceof Y.Item) || item.parentSub === null || item.deleted) continue;
      if (item.length > 1) Y.getItemCleanStart(transaction, item.lastId);
      if (item.right !== null) item.delete(transaction);
    }
  }
}

/**
 * The limit on nested types. Yjs deletes them recursively and overflows its stack at about 3,000.
 */
const depthMax = 1_000;

/** The items nested deeper than `depthMax`, deepest first. */
function tooDeep({ store }: Y.Doc): Y.Item[] {
  const depths = new Map<Y.Item, number>();
  for (const structs of store.clients.values()) {
    for (const item of structs) {
      if (item instanceof Y.Item && item.content instanceof Y.ContentType) noteDepth(item, depths);
    }
  }
  return [...depths]
    .filter(([, depth]) => depth > depthMax)
    .sort(([, a], [, b]) => b - a)
    .map(([item]) => item);
}

/** Records the depth of the item and its ancestors. */
function noteDepth(item: Y.Item, depths: Map<Y.Item, number>): void {
  const path: Y.Item[] = [];
  let outer: Y.Item | null = item;
  while (outer !== null && !depths.has(outer)) {
    path.push(outer);
    outer = (outer.parent as Y.AbstractType<unknown>)._item;
  }
  let depth = outer === null ? 0 : (depths.get(outer) ?? 0);
  for (const each of path.toReversed()) depths.set(each, ++depth);
}

/** Deletes the items in batches, deepest first, to keep the recursion shallow. */
function deleteDeepestFirst(doc: Y.Doc, deepest: readonly Y.Item[]): void {
  for (let at = 0; at < deepest.length; at += depthMax) {
    doc.transact((transaction) => {
      for (const item of deepest.slice(at, at + depthMax)) item.delete(transaction);
      // Nothing observes them, and Yjs would walk up to the root for each.
      transaction.changed.clear();
    });
  }
}

/**
 * Handles well-formed updates that still make Yjs throw, in every client that loads the room. It
 * finds the offending structs and empties them. They keep their position, or structs that refer to
 * them would stay pending forever.
 */
function withoutBroken(pieces: readonly Update[]): Compacted {
  let held = nothing;
  let leftOut = 0;
  // Try all pieces together, and bisect on failure.
  const take = (some: readonly Update[]): void => {
    const together = applyWithYjs(merged([held, ...some]));
    if (together !== undefined) {
      held = together;
      return;
    }
    const parts = some.length === 1 ? some.flatMap(halvesOf) : some;
    if (parts.length > 1) {
      const half = parts.length >>> 1;
      take(parts.slice(0, half));
      take(parts.slice(half));
      return;
    }
    leftOut++;
    const places = some.map(({ structs }) => ({ structs: structs.map(emptied), deletions: [] }));
    held = applyWithYjs(merged([held, ...places])) ?? held;
  };
  take(pieces);
  return { snapshot: encodeSnapshot(held), leftOut };
}

const pieceOf = (run: StructRun): Update => ({ structs: [run], deletions: [] });

const piecesOf = ({ structs, deletions }: Update): Update[] => [
  ...structs.map(pieceOf),
  ...(deletions.length === 0 ? [] : [{ structs: [], deletions }]),
];

const halvesOf = ({ structs }: Update): Update[] => structs.flatMap(halves).map(pieceOf);
