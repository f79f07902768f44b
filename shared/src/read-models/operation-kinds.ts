/**
 * The operation kinds of chat and notes: how each is decoded, and which read model (the rows that
 * views read) it goes to. All other kinds are placed by the engine (device/placement.ts).
 */
import { itemFieldsKind } from "../catalog/item-fields.ts";
import { understandAmendment } from "../chat/amendment.ts";
import { fileKind, fileOf, type PlacedFile } from "../chat/file.ts";
import { postKind, postOf } from "../chat/post.ts";
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import { messageOf } from "../crdt/op/channel.ts";
import type { KeptOperation } from "../device/operation-rows.ts";
import { kept, manifestPlacementOf, placementOf, updateFrom } from "../device/placement.ts";
import { movedHistoryKind, namedVersionKind, versionNameKind } from "../note/note-kinds.ts";
import type { MessageRecord } from "./message-rows.ts";

type Model = keyof typeof codecs | "clock" | "fields";
/** Maps an operation kind to its read model. The mapping depends on the app version. */
export type ModelOf = (kind: number) => Model;

/** The row that each read model stores for an operation; undefined if the payload is malformed. */
export const codecs = {
  channel: messageFrom,
  amendment: amendmentFrom,
  file: fileFrom,
  tail: updateFrom,
  whole: kept,
  deferred: kept,
} as const;

const table: readonly { readonly kinds: readonly number[]; readonly model: Model }[] = [
  { kinds: [postKind], model: "channel" },
  { kinds: [namedVersionKind, versionNameKind, movedHistoryKind], model: "whole" },
  { kinds: [0x31, 0x32, 0x33, 0x34, 0x35, 0x36, 0x37, 0x39, 0x3a, 0x3b, 0x3c], model: "amendment" },
  { kinds: [0x3d, 0x3e], model: "amendment" },
  { kinds: [fileKind], model: "file" },
  { kinds: [itemFieldsKind], model: "fields" },
];

const byKind = new Map(table.flatMap(({ kinds, model }) => kinds.map((kind) => [kind, model])));

export const modelOf: ModelOf = (kind) => byKind.get(kind) ?? placementOf(kind);

/** Snapshots store posts as messages, and the other kinds of this table as raw operations. */
export const manifestModelOf: ModelOf = (kind) =>
  kind === postKind ? "channel" : manifestPlacementOf(kind);

function messageFrom(operation: KeptOperation): MessageRecord | undefined {
  const { id, lamport, appliedAtMs } = operation;
  const op = postOf(operation);
  return op && { ...messageOf({ id, lamport, op }), appliedAtMs };
}

function amendmentFrom(placed: KeptOperation): Delivered<Amendment> | undefined {
  const understood = understandAmendment(placed);
  if (understood.kind !== "known") return undefined;
  return { id: placed.id, lamport: placed.lamport, op: understood.op };
}

function fileFrom(placed: KeptOperation): PlacedFile | undefined {
  const file = fileOf(placed);
  return file && { id: placed.id, lamport: placed.lamport, file };
}
