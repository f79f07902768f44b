/**
 * Retains the edits of a note that compaction or a space snapshot replaces, because merging by words
 * needs both sides and their base. They are deleted when no edit can cross them any more
 * (release-edits.ts). Loads Yjs.
 */
import { covers, dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import {
  deleteRetainedEdits,
  isUpdate,
  type NoteEdits,
  notesWithRetainedEdits,
  putRetainedEdits,
  retainedEdits,
  type StoredStep,
  waitOf,
} from "@skein/shared/device/retained-edit-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { documentRow, documentState } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import { snapshotAfter } from "./note-snapshot.ts";

type Core = Pick<SpaceCore, "device" | "tag">;

/** Beyond these limits for one note, the oldest steps become part of the base. */
const stepsMax = 20_000;
const bytesMax = 8 * 1_048_576;

const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending, stores.versions];

/**
 * The retained edits, followed by the tail. Undefined while the note's snapshot is pending.
 * @param onlyIfNeeded omits retained edits that cross neither each other nor an edit of the tail.
 */
export function readEdits(
  { device, tag }: Core,
  note: DocumentId,
  { onlyIfNeeded = false } = {},
): Promise<(NoteEdits & { readonly upTo: number }) | undefined> {
  return device.kv.read(scope, async (tx) => {
    const { snapshot, updates, upTo, pending } = await documentState(tx, tag, note);
    if (pending) return undefined;
    if (snapshot === undefined) return { base: undefined, steps: updates, upTo };
    const current = { state: snapshot.bytes, vector: snapshot.vector };
    const soleWriter = snapshot.vector.size === 1 ? [...snapshot.vector.keys()] : undefined;
    const met = onlyIfNeeded ? ((await waitOf(tx, tag, note))?.met ?? soleWriter) : undefined;
    const isSkipped = met !== undefined && updates.every(({ id }) => met.includes(id.replica));
    const retained = isSkipped ? undefined : await retainedEdits(tx, tag, note);
    // What the snapshot lacks is either in the tail again, or was undone.
    const earlier = retained && within(retained, snapshot.vector);
    if (earlier === undefined) return { base: current, steps: updates, upTo };
    const gap = dominates(vectorOf(earlier), snapshot.vector) ? [] : [current];
    return { base: earlier.base, steps: [...earlier.steps, ...gap, ...updates], upTo };
  });
}

/** Call it before a compaction replaces the note's tail. */
export async function retainOwnEdits(core: SpaceCore, note: DocumentId): Promise<void> {
  const edits = core.mayWrite ? await readEdits(core, note) : undefined;
  if (edits === undefined) return;
  // The authors of other edits retain them, unless those came in a state.
  const isNeeded = (step: StoredStep): boolean =>
    !isUpdate(step) || step.id.replica === core.replica;
  if (edits.steps.some(isNeeded)) await store(core, note, edits);
}

/**
 * Call it before installing a space snapshot.
 * @param vector the stored entries that the snapshot includes.
 * @param isRebase whether later own entries are signed again, and give their positions to others.
 */
export async function retainBeforeInstalling(
  { core, catalog, notes }: Pick<Space, "core" | "catalog" | "notes">,
  vector: VersionVector,
  isRebase: boolean,
): Promise<void> {
  if (!core.mayWrite) return;
  const { device, tag } = core;
  await catalog.painted;
  const retaining = new Set(await notesWithRetainedEdits(device.kv, tag));
  for (const { document: note, updates } of await device.models.tails(tag)) {
    // The user may go on typing in an open note before its new snapshot arrives.
    const isWanted = retaining.has(note) || notes.loaded.isOpen(note);
    if ((updates === 0 && !isWanted) || catalog.tree.get().get(note) === undefined) continue;
    const edits = await readEdits(core, note);
    if (edits === undefined || (!isWanted && dominates(vector, vectorOf(edits)))) continue;
    await store(core, note, isRebase ? within(edits, vector) : edits);
  }
}

async function store(core: Core, note: DocumentId, edits: NoteEdits | undefined): Promise<void> {
  const { device, tag } = core;
  const limited = edits && withinLimits(core, note, edits);
  await device.kv.write([stores.documents, stores.versions], "relaxed", async (tx) => {
    const isErased = (await documentRow(tx, tag, note)).last === 0;
    if (limited === undefined || isErased) deleteRetainedEdits(tx, tag, note);
    else putRetainedEdits(tx, tag, note, limited);
  });
}

/** Undefined if the note is corrupted. */
function withinLimits(core: Core, note: DocumentId, edits: NoteEdits): NoteEdits | undefined {
  const { base, steps } = edits;
  let bytes = 0;
  const lastOld = steps.findLastIndex((step, at) => {
    bytes += (isUpdate(step) ? step.payload : step.state).length;
    return bytes > bytesMax || steps.length - at > stepsMax;
  });
  if (lastOld < 0) return edits;
  const old = steps.slice(0, lastOld + 1);
  const start = old.findLast((step) => "state" in step) ?? base;
  const state = snapshotAfter(core, note, start?.state, old.filter(isUpdate));
  const vector = vectorOf({ base, steps: old });
  return state && { base: { state, vector }, steps: steps.slice(old.length) };
}

/** Undefined if the base goes beyond `vector`. */
function within({ base, steps }: NoteEdits, vector: VersionVector): NoteEdits | undefined {
  const isWithin = (step: StoredStep): boolean =>
    isUpdate(step) ? covers(vector, step.id.replica, step.id.seq) : dominates(vector, step.vector);
  return base === undefined || isWithin(base) ? { base, steps: steps.filter(isWithin) } : undefined;
}

export function vectorOf({ base, steps }: NoteEdits): VersionVector {
  const vector = new Map(base?.vector);
  for (const step of steps) {
    const positions = isUpdate(step) ? [[step.id.replica, step.id.seq] as const] : step.vector;
    for (const [replica, seq] of positions)
      if (!covers(vector, replica, seq)) vector.set(replica, seq);
  }
  return vector;
}
