/**
 * Turns log entries into the rows that views read (projection.ts) and snapshots contain, by the
 * table in operation-kinds.ts. A document's type follows from the kinds of its operations.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import type { PlacedFile } from "../chat/file.ts";
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { signerOf } from "../log/branch.ts";
import type { MessageRecord } from "./message-rows.ts";
import type { KeptOperation } from "./operation-rows.ts";
import type { ReadyEntry } from "./store.ts";
import type { TailUpdate } from "./tail-rows.ts";
import { codecs, modelOf, type ModelOf, type PlacedOperation } from "./operation-kinds.ts";

export {
  manifestModelOf,
  type ModelOf,
  modelOf,
  openedBy,
  type PlacedOperation,
} from "./operation-kinds.ts";

/** The rows that operations produce, grouped by document, in input order. */
export interface Effects {
  readonly messages: ReadonlyMap<DocumentId, readonly MessageRecord[]>;
  readonly amendments: ReadonlyMap<DocumentId, readonly Delivered<Amendment>[]>;
  readonly files: ReadonlyMap<DocumentId, readonly PlacedFile[]>;
  readonly updates: ReadonlyMap<DocumentId, readonly TailUpdate[]>;
  readonly operations: ReadonlyMap<DocumentId, readonly KeptOperation[]>;
  readonly parked: ReadonlyMap<DocumentId, readonly KeptOperation[]>;
}

/**
 * Flattens causally ordered `entries` into operations. `clocks` holds each log's last wall-clock
 * time. Clock operations update it and add their replica to `ticked`.
 */
export function placedIn(
  entries: readonly ReadyEntry[],
  clocks: Map<ReplicaId, number>,
  ticked: Set<ReplicaId> = new Set(),
  known: ModelOf = modelOf,
): PlacedOperation[] {
  const placed: PlacedOperation[] = [];
  for (const entry of entries) {
    const { seq, lamport, hash, document, appliedAtMs, nonces } = entry;
    const deps = entry.named ?? entry.deps;
    if (document === undefined) continue;
    for (const [index, { kind, payload }] of entry.operations.entries()) {
      if (known(kind) === "clock") {
        const timeMs = decode(payload, (reader) => reader.varint());
        if (isMalformed(timeMs)) continue;
        clocks.set(entry.replica, timeMs);
        ticked.add(entry.replica);
        continue;
      }
      const nonceAt = (opened: number) => nonces.get(opened);
      const timeMs = clocks.get(entry.replica);
      // CRDT peer ids derive from the signing replica, even if a fork gave its log a new id.
      const replica = known(kind) === "tail" ? signerOf(entry) : entry.replica;
      const stamp = { id: { replica, seq, index }, lamport };
      placed.push({ ...stamp, kind, payload, hash, deps, timeMs, appliedAtMs, document, nonceAt });
    }
  }
  return placed;
}

export function effectsOf(
  operations: readonly PlacedOperation[],
  known: ModelOf = modelOf,
): Effects {
  const rows = <Row>(
    model: keyof typeof codecs,
    codec: (placed: PlacedOperation) => Row | undefined,
  ): Map<DocumentId, Row[]> => {
    const lists = new Map<DocumentId, Row[]>();
    for (const placed of operations) {
      const row = known(placed.kind) === model ? codec(placed) : undefined;
      if (row !== undefined) listIn(lists, placed.document).push(row);
    }
    return lists;
  };
  return {
    messages: rows("channel", codecs.channel),
    amendments: rows("amendment", codecs.amendment),
    files: rows("file", codecs.file),
    updates: rows("tail", codecs.tail),
    operations: rows("whole", codecs.whole),
    parked: rows("parked", codecs.parked),
  };
}

function listIn<Value>(lists: Map<DocumentId, Value[]>, document: DocumentId): Value[] {
  const found = lists.get(document);
  if (found !== undefined) return found;
  const list: Value[] = [];
  lists.set(document, list);
  return list;
}
