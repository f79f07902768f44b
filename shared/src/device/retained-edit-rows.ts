/**
 * Stores the edits of a note that a snapshot has replaced, while they may still cross edits that
 * others made apart (docs/design/concurrent-editing.md).
 */
import type { VersionVector } from "../clock/version-vector.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { beginningWith, partOf } from "./key.ts";
import { keysIn, type Kv, type Reading, type Writing } from "./kv.ts";
import { packUpdates, unpackUpdates, type UpdateColumns } from "./packed-rows.ts";
import { stores } from "./stores.ts";
import type { TailUpdate } from "./tail-rows.ts";

/** A whole snapshot of a note, and the log positions that it includes. */
export interface NoteState {
  readonly state: Uint8Array;
  readonly vector: VersionVector;
}

export type StoredStep = TailUpdate | NoteState;

export interface NoteEdits {
  /** The note before the first step. Undefined if it was empty. */
  readonly base: NoteState | undefined;
  /** In the order of application. A state includes all steps before it. */
  readonly steps: readonly StoredStep[];
}

/** Retained edits that are settled, and are needed only for edits that other devices may still send. */
export interface Wait {
  /** The own entry that those devices have to receive first. */
  readonly seq: number;
  /** The devices that have it, and whose earlier edits are settled. */
  readonly met: readonly ReplicaId[];
}

interface Row {
  readonly form: number;
  readonly base: NoteState | undefined;
  readonly updates: UpdateColumns;
  /** Each with its index among the steps, ascending. */
  readonly states: readonly (readonly [number, NoteState])[];
}

const form = 1;
const prefix = "retained edits";
const waitPrefix = "retained edits wait";

export const isUpdate = (step: StoredStep): step is TailUpdate => "id" in step;

export async function retainedEdits(
  tx: Reading,
  space: SpaceTag,
  note: DocumentId,
): Promise<NoteEdits | undefined> {
  const row = (await tx.get(stores.versions, [space, prefix, note])) as Row | undefined;
  if (row?.form !== form) return undefined;
  const steps: StoredStep[] = unpackUpdates(row.updates);
  for (const [at, state] of row.states) steps.splice(at, 0, state);
  return { base: row.base, steps };
}

export function putRetainedEdits(
  tx: Writing,
  space: SpaceTag,
  note: DocumentId,
  { base, steps }: NoteEdits,
): void {
  const updates = packUpdates(steps.filter(isUpdate));
  const states = steps.flatMap((step, at) => (isUpdate(step) ? [] : [[at, step] as const]));
  tx.put(stores.versions, [space, prefix, note], { form, base, updates, states } satisfies Row);
  tx.delete(stores.versions, [space, waitPrefix, note]);
}

/** Undefined until the retained edits are settled. It has a row of its own, which is small. */
export async function waitOf(
  tx: Reading,
  space: SpaceTag,
  note: DocumentId,
): Promise<Wait | undefined> {
  const row = await tx.get(stores.versions, [space, waitPrefix, note]);
  return (row as { form: number } | undefined)?.form === form ? (row as Wait) : undefined;
}

export function putWait(tx: Writing, space: SpaceTag, note: DocumentId, wait: Wait): void {
  tx.put(stores.versions, [space, waitPrefix, note], { form, ...wait });
}

export function deleteRetainedEdits(tx: Writing, space: SpaceTag, note: DocumentId): void {
  for (const each of [prefix, waitPrefix]) tx.delete(stores.versions, [space, each, note]);
}

export async function notesWithRetainedEdits(kv: Kv, space: SpaceTag): Promise<DocumentId[]> {
  const { from, before } = beginningWith(space, prefix);
  const keys = await kv.read([stores.versions], (tx) => keysIn(tx, stores.versions, from, before));
  return keys.map((key) => partOf<DocumentId>(key, 2));
}
