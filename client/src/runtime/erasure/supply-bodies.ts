/**
 * An owner's part in restoring notes that a removed owner erased too late. The device gives the
 * relay the bodies that it lacks, and writes the `restore` step, which tells the others to fetch them.
 */
import type { NoteDeletion } from "@skein/shared/catalog/note-deletion.ts";
import { keyOfId, type OpId } from "@skein/shared/crdt/crdt.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import type { DocumentState } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  bodyRestoreLabel,
  bodyRestoreStatement,
  encodeBodyRestore,
} from "@skein/shared/log/body-restore.ts";
import { batchEntriesMax } from "@skein/shared/log/entry.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { queueRelayErasure } from "@skein/shared/read-models/erased-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { isErasedAtRelay } from "../moderation/review-deletions.ts";
import {
  compareBodies,
  type ComparedEntry,
  lostAmong,
  positionOf,
  relayOf,
} from "./compare-bodies.ts";
import { copyNote, type NotesContext } from "./copy-note.ts";
import { erasedOnDevice } from "./erase-notes.ts";
import { appendStep } from "./owner-steps.ts";
import { rebuildsNote } from "./rebuilds-note.ts";
import { wasRestored } from "./refused-erasures.ts";
import { restorableAmong, textOperationsOf } from "./stored-catalog.ts";

/** A device that obeyed the erasure may pass it on to the relay only when it next connects. */
const watchesForMs = 30 * dayMs;

/** Like the functions that it calls, resolves with false if it has to be tried again. */
export async function supplyBodies(
  context: NotesContext,
  erasures: readonly NoteDeletion[],
): Promise<boolean> {
  const { core } = context;
  const { suppliedFor: before, ahead, seeds } = core.record.get();
  if (erasures.length === 0 || seeds.role !== "owner") return true;
  // Until the relay has the new keys, it obeys the removed owner.
  if (ahead !== undefined) return false;
  const ids = erasures
    .map(({ id }) => keyOfId(id))
    .sort()
    .join();
  const atMs = core.device.env.clock.now();
  const known = before?.ids === ids ? before : undefined;
  if (known && (atMs < known.atMs + dayMs || known.atMs > known.sinceMs + watchesForMs))
    return true;
  const erased = await erasedOnDevice(core);
  const named = erasures.flatMap(({ notes }) => notes).filter((note) => !erased.has(note));
  const notes = await restorableAmong(core, named);
  if (notes.length > 0 && !(await supplyNotes(context, notes))) return false;
  const suppliedFor = { ids, atMs, sinceMs: known?.sinceMs ?? atMs };
  await core.changeRecord((record) => ({ ...record, suppliedFor }));
  return true;
}

async function supplyNotes(context: NotesContext, notes: readonly DocumentId[]): Promise<boolean> {
  const { core } = context;
  const { deletions } = core.rules;
  const states = new Map<DocumentId, DocumentState>();
  for (const note of notes) states.set(note, await core.device.models.document(core.tag, note));
  const before = core.catchUp.equalsRelayNow ? await compareBodies(core, notes) : undefined;
  if (before === undefined) return false;
  const lost = lostAmong(before);
  if (!(await send(core, lost))) return false;
  const after = lost.length === 0 ? before : await compareBodies(core, notes);
  if (after === undefined) return false;
  // A comment may have been deleted, and its erasure sent, while its body was on the way.
  const sent = new Set(lost.map(positionOf));
  const deleted = after.filter((each) => each.erasedAt === "device" && sent.has(positionOf(each)));
  await queueRelayErasure(core.device.kv, core.tag, deleted);

  const available = Map.groupBy(
    after.filter(({ erasedAt }) => erasedAt !== "relay"),
    ({ note }) => note,
  );
  const restored: DocumentId[] = [];
  for (const [note, state] of states) {
    const wasLost = lost.some((entry) => entry.note === note);
    if (!wasLost && wasRestored(core, note)) continue;
    const entries = available.get(note) ?? [];
    const texts = await textOperationsOf(core, note);
    const positions = new Set(entries.map(positionOf));
    const hasTexts = texts.every((id) => positions.has(positionOf(id)));
    if (hasTexts && rebuildsNote(core, note, state, entries)) {
      restored.push(note);
      continue;
    }
    const wasObeyed = deletions.refused.get().some((each) => each.notes.includes(note));
    const isDamaged = wasLost || wasObeyed || (await isCompactedPartErased(core, state, texts));
    if (isDamaged === undefined || (isDamaged && !(await replaceByCopy(context, note))))
      return false;
  }
  await appendStep(core, "restore", restored);
  return true;
}

async function send(core: SpaceCore, entries: readonly ComparedEntry[]): Promise<boolean> {
  const { suite } = core.device;
  const { seeds } = core.record.get();
  if (seeds.role !== "owner") return false;
  const { secret } = await suite.signingPairFromSeed(seeds.admin);
  for (const [log, all] of Map.groupBy(entries, ({ replica }) => replica)) {
    for (const bodies of batchesOf(all)) {
      const statement = { suite: suite.id, space: core.tag, log, bodies };
      const signature = await suite.sign(secret, bodyRestoreLabel, bodyRestoreStatement(statement));
      const command = encodeBodyRestore({ ...statement, signature });
      const answer = await core.rules.deletions.leader?.request({ type: "command", command });
      if (answer?.kind !== "done") return false;
    }
  }
  return true;
}

function* batchesOf(entries: readonly ComparedEntry[]): Generator<ComparedEntry[]> {
  const batch: ComparedEntry[] = [];
  let bytes = 0;
  for (const entry of entries) {
    if (batch.length === batchEntriesMax || bytes + entry.encrypted.length > limits.batchBytesMax) {
      yield batch.splice(0);
      bytes = 0;
    }
    batch.push(entry);
    bytes += entry.encrypted.length;
  }
  yield batch;
}

/** Asks about entries that a snapshot may have replaced here. Undefined without a reply. */
async function isCompactedPartErased(
  core: SpaceCore,
  { snapshot }: DocumentState,
  texts: readonly OpId[],
): Promise<boolean | undefined> {
  const positions = [
    ...(snapshot?.vector ?? []),
    ...texts.map(({ replica, seq }) => [replica, seq] as const),
  ];
  for (const [replica, seq] of positions) {
    if (seq < (relayOf(core)?.holdsFrom(replica) ?? 0)) continue;
    const isErased = await isErasedAtRelay(core, core.catchUp.sessions, { replica, seq, index: 0 });
    if (isErased !== false) return isErased;
  }
  return false;
}

/** The last resort: one missing entry hides all later edits from new devices. */
async function replaceByCopy(context: NotesContext, note: DocumentId): Promise<boolean> {
  const { core, catalog } = context;
  await catalog.untilCurrent();
  if (core.rules.deletions.byNote.get().has(note)) return true;
  // relist-notes.ts is about to list it again.
  if (catalog.tree.get().get(note) === undefined) return false;
  const copy = await copyNote(context, note);
  if (copy === undefined) return true;
  for (const { id } of catalog.tree.get().childrenOf(note))
    await catalog.editNotes((engine, timeMs) =>
      engine.despiteLocks(() => engine.moveNote(id, copy, "last", timeMs)),
    );
  await appendStep(core, "confirm", [note]);
  return true;
}
