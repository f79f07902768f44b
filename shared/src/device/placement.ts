/**
 * Decides where the engine stores an operation, by its kind. Unlisted kinds are deferred: stored
 * for a projection that knows them, or for a later version.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { getOrInsert } from "../bytes/maps.ts";
import { decode } from "../bytes/reader.ts";
import { readPeer } from "../crdt/engine/peer.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import { signerOf } from "../log/branch.ts";
import { clockKind } from "../log/plain.ts";
import { membershipKinds } from "../space/membership-operation.ts";
import { setKind } from "../space/setting.ts";
import type { KeptOperation } from "./operation-rows.ts";
import type { ReadyEntry } from "./store.ts";
import type { TailUpdate } from "./tail-rows.ts";
import { addFileKind, deleteFileKind } from "../space/space-file-kinds.ts";

/** An Automerge change. */
export const changeKind = 0x20;
/** A Yjs update. */
export const updateKind = 0x40;

/** `tail`: an update of a CRDT document (tail-rows.ts). `whole`: stored raw (operation-rows.ts). */
export type Placement = "clock" | "tail" | "whole" | "deferred";
/** A `projected` operation goes to the `Projection` (applying.ts). */
export type PlacementOf = (kind: number) => Placement | "projected";

/** An operation with the metadata of its entry. */
export interface PlacedOperation extends KeptOperation {
  readonly document: DocumentId;
  /** The nonce of the session that the log's entry `seq` opens. */
  readonly nonceAt: (seq: number) => Uint8Array | undefined;
}

interface KindRule {
  readonly kinds: readonly number[];
  readonly placement: Placement;
  /**
   * Whether manifest formats 1 to 4 project these kinds. Never set this for a new kind: all versions
   * must build the same snapshot, so it carries later kinds deferred, and its reader projects them.
   */
  readonly inManifest?: true;
}

const { introduce, genesis, invite, revoke, join, epoch, remove, role, name } = membershipKinds;
const { seen, close, witness, revokeDevice, policy, ranked, charter } = membershipKinds;

const table: readonly KindRule[] = [
  { kinds: [clockKind], placement: "clock", inManifest: true },
  { kinds: [changeKind, updateKind], placement: "tail", inManifest: true },
  { kinds: [introduce, genesis, invite, revoke, join], placement: "whole", inManifest: true },
  { kinds: [epoch, remove, role, name, setKind], placement: "whole", inManifest: true },
  { kinds: [seen, close, witness, revokeDevice, policy, ranked, charter], placement: "whole" },
  { kinds: [addFileKind, deleteFileKind], placement: "whole" },
];

const rules = new Map(table.flatMap((rule) => rule.kinds.map((kind) => [kind, rule] as const)));

export const placementOf = (kind: number): Placement => rules.get(kind)?.placement ?? "deferred";

export const manifestPlacementOf = (kind: number): Placement =>
  rules.get(kind)?.inManifest ? placementOf(kind) : "deferred";

/**
 * Flattens causally ordered `entries` into operations. `clocks` holds each log's last wall-clock
 * time. Clock operations update it and add their replica to `ticked`.
 */
export function placedIn(
  entries: readonly ReadyEntry[],
  clocks: Map<ReplicaId, number>,
  ticked: Set<ReplicaId> = new Set(),
  known: (kind: number) => string = placementOf,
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

/** Groups rows by document, in input order. It skips operations for which `rowOf` has none. */
export function rowsOf<Row>(
  operations: readonly PlacedOperation[],
  rowOf: (placed: PlacedOperation) => Row | undefined,
): Map<DocumentId, Row[]> {
  const lists = new Map<DocumentId, Row[]>();
  for (const placed of operations) {
    const row = rowOf(placed);
    if (row !== undefined) getOrInsert(lists, placed.document, () => []).push(row);
  }
  return lists;
}

export function kept(placed: PlacedOperation): KeptOperation {
  const { id, lamport, kind, payload, hash, deps, timeMs, appliedAtMs } = placed;
  return { id, lamport, kind, payload, hash, deps, timeMs, appliedAtMs };
}

/** Undefined where the payload names no writer session: then nobody can derive its peer's id. */
export function updateFrom(operation: PlacedOperation): TailUpdate | undefined {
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

/** The updates that applying these entries stores, without their authors' wall clocks. */
export const updatesIn = (entries: readonly ReadyEntry[]): TailUpdate[] =>
  placedIn(entries, new Map()).flatMap((each) => updateFrom(each) ?? []);
