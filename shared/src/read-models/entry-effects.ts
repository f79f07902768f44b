/**
 * Turns operations into the rows that views read (projection.ts) and snapshots contain, by the
 * table in operation-kinds.ts. A document's type follows from the kinds of its operations.
 */
import type { PlacedFile } from "../chat/file.ts";
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { KeptOperation } from "../device/operation-rows.ts";
import { type PlacedOperation, rowsOf } from "../device/placement.ts";
import type { TailUpdate } from "../device/tail-rows.ts";
import type { DocumentId } from "../id/id.ts";
import type { MessageRecord } from "./message-rows.ts";
import { codecs, modelOf, type ModelOf } from "./operation-kinds.ts";

/** The rows that operations produce, grouped by document, in input order. */
export interface Effects {
  readonly messages: ReadonlyMap<DocumentId, readonly MessageRecord[]>;
  readonly amendments: ReadonlyMap<DocumentId, readonly Delivered<Amendment>[]>;
  readonly files: ReadonlyMap<DocumentId, readonly PlacedFile[]>;
  readonly updates: ReadonlyMap<DocumentId, readonly TailUpdate[]>;
  readonly operations: ReadonlyMap<DocumentId, readonly KeptOperation[]>;
  readonly deferred: ReadonlyMap<DocumentId, readonly KeptOperation[]>;
}

export function effectsOf(
  operations: readonly PlacedOperation[],
  known: ModelOf = modelOf,
): Effects {
  const rows = <Row>(
    model: keyof typeof codecs,
    codec: (placed: PlacedOperation) => Row | undefined,
  ): Map<DocumentId, Row[]> =>
    rowsOf(operations, (placed) => (known(placed.kind) === model ? codec(placed) : undefined));
  return {
    messages: rows("channel", codecs.channel),
    amendments: rows("amendment", codecs.amendment),
    files: rows("file", codecs.file),
    updates: rows("tail", codecs.tail),
    operations: rows("whole", codecs.whole),
    deferred: rows("deferred", codecs.deferred),
  };
}
