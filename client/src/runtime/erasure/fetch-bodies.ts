/**
 * Every device's part in restoring notes. After an owner's `restore` step, it makes its entries of
 * those notes equal to the relay's. Edits apply only in order, so it then applies its logs again.
 */
import type { NoteDeletion } from "@skein/shared/catalog/note-deletion.ts";
import { covers } from "@skein/shared/clock/version-vector.ts";
import { keyOfId } from "@skein/shared/crdt/crdt.ts";
import { type Manifest, vectorOf } from "@skein/shared/device/snapshot/manifest.ts";
import { lateEntriesIn } from "@skein/shared/device/snapshot/rewind.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { eraseEntries } from "@skein/shared/read-models/erased-documents.ts";
import { restoreEntries } from "@skein/shared/read-models/restored-entries.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { hasBase } from "../backfill/backfill-state.ts";
import { compareBodies, type ComparedEntry, lostAmong, relayOf } from "./compare-bodies.ts";
import { copyNote, type NotesContext } from "./copy-note.ts";
import { erasedOnDevice } from "./erase-notes.ts";
import { repeatOwnComments } from "./repeat-comments.ts";
import { restorableAmong } from "./stored-catalog.ts";

/** Resolves with false if it has to be tried again. */
export async function fetchBodies(context: NotesContext): Promise<boolean> {
  const { core } = context;
  const steps = core.rules.deletions.newRestorations;
  if (steps.length === 0) return true;
  const heads = await core.device.store.heads(core.tag);
  // A snapshot that covers a step has the restored notes.
  const due = steps.filter(({ id }) =>
    heads.some(({ replica, from }) => replica === id.replica && from <= id.seq),
  );
  if (due.length > 0 && !(await follow(context, due))) return false;
  await core.changeRecord((record) => ({
    ...record,
    mustReapply: undefined,
    restorations: [...(record.restorations ?? []), ...steps.map(({ id }) => keyOfId(id))],
  }));
  return true;
}

async function follow(context: NotesContext, steps: readonly NoteDeletion[]): Promise<boolean> {
  const { core } = context;
  const { kv, suite, store } = core.device;
  const { leader } = core.rules.deletions;
  const notes = await restorableAmong(
    core,
    steps.flatMap((step) => step.notes),
  );
  const entries = await compareBodies(core, notes);
  if (leader === undefined || entries === undefined) return false;
  // A writer must not undo late entries, which its open notes may include. It is about to accept them.
  if (core.mayWrite && lateEntriesIn(await store.applied(core.tag), core.gate).length > 0)
    return false;
  const isOwn = steps.every(({ id }) => id.replica === core.log);
  const heads = await store.heads(core.tag);
  const erased = await erasedOnDevice(core);
  const wasErased = notes.some((note) => erased.has(note));
  const isPruned = heads.some(
    ({ replica, from }) => from < (relayOf(core)?.holdsFrom(replica) ?? 0),
  );
  let needsSnapshot = heads.some(hasBase) || (wasErased && isPruned);
  const differing = entries.filter(({ erasedAt }) => erasedAt !== undefined);
  if (
    differing.length > 0 ||
    wasErased ||
    (needsSnapshot && !isOwn && (await mayLack(core, notes)))
  )
    await core.changeRecord((record) => ({ ...record, mustReapply: true }));

  // An owner keeps its bodies, to supply them again.
  if (!core.rules.deletions.mayDelete && !(await giveUp(context, entries))) return false;
  const returned = differing.filter(({ erasedAt }) => erasedAt === "device");
  for (const [log, bodies] of Map.groupBy(returned, ({ replica }) => replica))
    if (!(await restoreEntries(kv, suite, core.tag, log, bodies))) needsSnapshot = true;

  const edited = entries.filter(
    ({ erasedAt, plain, note }) => erasedAt !== "relay" && plain?.document === note,
  );
  const withContent = [...new Set(edited.map(({ note }) => note))];
  const hasNotes = (manifest: Manifest): boolean =>
    steps.every(({ id }) => covers(vectorOf(manifest), id.replica, id.seq)) &&
    withContent.every((note) => manifest.parts.some(({ document }) => document === note));
  const { mustReapply } = core.record.get();
  if (mustReapply && !(await leader.reapply(needsSnapshot ? hasNotes : undefined))) return false;
  if (steps.some(({ id }) => id.replica === core.log)) await leader.republish();
  return true;
}

/** Whether the snapshot that this device started from may have been made without a note. */
async function mayLack({ device, tag }: SpaceCore, notes: readonly DocumentId[]): Promise<boolean> {
  for (const note of notes)
    if ((await device.models.document(tag, note)).snapshot === undefined) return true;
  return false;
}

/**
 * Erases entries that no owner could supply, because nobody else could apply edits that build on
 * them. A device whose own edits are affected first saves the text in a copy, and it writes its own
 * comments again.
 */
async function giveUp(context: NotesContext, entries: readonly ComparedEntry[]): Promise<boolean> {
  const { core, catalog } = context;
  const lost = entries.filter(({ erasedAt }) => erasedAt === "relay");
  const mayBuildOnLost = ({ plain }: ComparedEntry): boolean =>
    lost.some(
      (each) =>
        plain && each.plain?.document === plain.document && each.plain.lamport <= plain.lamport,
    );
  const own = entries
    .filter(({ replica, plain, note }) => replica === core.log && plain?.document === note)
    .filter(mayBuildOnLost);
  await catalog.untilCurrent();
  // An owner is about to list it again.
  if (own.some(({ note }) => catalog.tree.get().get(note) === undefined)) return false;
  for (const note of new Set(own.map((entry) => entry.note))) {
    // Without a copy, the text must stay.
    if (!core.mayWrite || (await copyNote(context, note)) === undefined) return true;
  }
  if (core.mayWrite) await repeatOwnComments(core, lostAmong(entries));
  await eraseEntries(core.device.kv, core.device.suite, core.tag, lost, () => false);
  return true;
}
