/**
 * The table of operation kinds: how each is decoded, which read model (the rows that views read) it
 * goes to, and how snapshots treat it. Unlisted kinds are "parked": stored for a later version.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { understandAmendment } from "../chat/amendment.ts";
import { fileKind, fileOf, type PlacedFile } from "../chat/file.ts";
import { postKind, postOf } from "../chat/post.ts";
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import { readPeer } from "../crdt/engine/peer.ts";
import { messageOf } from "../crdt/op/channel.ts";
import type { DocumentId } from "../id/id.ts";
import { clockKind } from "../log/plain.ts";
import { namedVersionKind, versionNameKind } from "../note/note-kinds.ts";
import type { MessageRecord } from "./message-rows.ts";
import type { KeptOperation } from "./operation-rows.ts";
import type { TailUpdate } from "./tail-rows.ts";
import { membershipKinds } from "../space/membership-operation.ts";
import { setKind } from "../space/setting.ts";

/** An Automerge change of the catalog. */
export const changeKind = 0x20;
/** A Yjs update of a note. */
export const updateKind = 0x40;

type Model = keyof typeof codecs | "clock";
/** Maps an operation kind to its read model. The mapping depends on the app version. */
export type ModelOf = (kind: number) => Model;

/** An operation with the metadata of its entry. */
export interface PlacedOperation extends KeptOperation {
  readonly document: DocumentId;
  /** The nonce of the session that the log's entry `seq` opens. */
  readonly nonceAt: (seq: number) => Uint8Array | undefined;
}

/** The row that each read model stores for an operation; undefined if the payload is malformed. */
export const codecs = {
  channel: messageFrom,
  amendment: amendmentFrom,
  file: fileFrom,
  tail: updateFrom,
  whole: kept,
  parked: kept,
} as const;

interface KindRule {
  readonly kinds: readonly number[];
  readonly model: Model;
  /**
   * Whether manifest formats 1 and 2 project these kinds. Never set this for a new kind: all versions
   * must build the same snapshot, so it carries later kinds parked, and its reader projects them.
   */
  readonly inManifest?: true;
}

const { introduce, genesis, invite, revoke, join, epoch, remove, role, name } = membershipKinds;

const table: readonly KindRule[] = [
  { kinds: [clockKind], model: "clock", inManifest: true },
  { kinds: [changeKind, updateKind], model: "tail", inManifest: true },
  { kinds: [postKind], model: "channel", inManifest: true },
  { kinds: [introduce, genesis, invite, revoke, join], model: "whole", inManifest: true },
  { kinds: [epoch, remove, role, name, setKind], model: "whole", inManifest: true },
  { kinds: [membershipKinds.seen, membershipKinds.close, membershipKinds.witness], model: "whole" },
  { kinds: [membershipKinds.revokeDevice, membershipKinds.policy], model: "whole" },
  { kinds: [membershipKinds.ranked, membershipKinds.charter], model: "whole" },
  { kinds: [namedVersionKind, versionNameKind], model: "whole" },
  { kinds: [0x31, 0x32, 0x33, 0x34, 0x35, 0x36, 0x37, 0x39, 0x3a], model: "amendment" },
  { kinds: [fileKind], model: "file" },
];

const rules = new Map(table.flatMap((rule) => rule.kinds.map((kind) => [kind, rule] as const)));

export const modelOf: ModelOf = (kind) => rules.get(kind)?.model ?? "parked";

export const manifestModelOf: ModelOf = (kind) =>
  rules.get(kind)?.inManifest ? modelOf(kind) : "parked";

function kept(placed: PlacedOperation): KeptOperation {
  const { id, lamport, kind, payload, hash, deps, timeMs, appliedAtMs } = placed;
  return { id, lamport, kind, payload, hash, deps, timeMs, appliedAtMs };
}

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

/** Undefined where the payload names no writer session: then nobody can derive its peer's id. */
function updateFrom(operation: PlacedOperation): TailUpdate | undefined {
  const opened = openedBy(operation);
  const nonce = opened === undefined ? undefined : operation.nonceAt(opened);
  if (nonce === undefined) return undefined;
  const { id, lamport, kind, payload, timeMs, appliedAtMs } = operation;
  return { id, lamport, kind, payload, nonce, timeMs, appliedAtMs };
}

/** Seq of the entry that opened the writer session which an update's peer belongs to. */
export function openedBy({ id, payload }: KeptOperation): number | undefined {
  const peer = decode(payload, (reader) => {
    const read = readPeer(reader);
    reader.rest();
    return read;
  });
  return isMalformed(peer) ? undefined : id.seq - peer.distance;
}
