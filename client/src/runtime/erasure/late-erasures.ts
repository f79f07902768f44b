/**
 * Completes the erasures among a former writer's late entries, which nobody applies. The relay obeys
 * that member until the keys change, so new devices would lack content that this one still shows.
 */
import { noteDeletionOf } from "@skein/shared/catalog/note-deletion.ts";
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { OpId, Stamp } from "@skein/shared/crdt/crdt.ts";
import { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { OpenedEntry } from "@skein/shared/device/delivery.ts";
import { openHeld } from "@skein/shared/device/opening.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { authorsIn, ChannelAmendments } from "../messages/channel-amendments.ts";
import { allSupportModeration } from "../messages/deletion.ts";
import { appendDeletions } from "../moderation/owner-actions.ts";
import { isErasedAtRelay } from "../moderation/review-deletions.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { appendStep } from "./owner-steps.ts";
import { isGoneAtRelay } from "./refused-erasures.ts";
import { readStoredCatalog } from "./stored-catalog.ts";

interface Context {
  readonly core: SpaceCore;
  readonly catalog: SpaceCatalog;
  readonly openNotes: OpenNotes;
}

const readBytesMax = 65_536;

/** Like the functions that it calls, resolves with false if the relay has to be asked again. */
export async function completeLateErasures(context: Context): Promise<boolean> {
  const { core } = context;
  if (!core.catchUp.equalsRelayNow) return false;
  for (const { replica, to } of await core.device.store.heads(core.tag)) {
    const first = seqOf(core.vector.get(), replica) + 1;
    if (first > to || core.gate.passes({ replica, seq: first }) !== "built on") continue;
    for await (const entry of entriesFrom(core, replica, first)) {
      if (!(await completeEntry(context, entry))) return false;
    }
  }
  return true;
}

async function completeEntry(context: Context, entry: OpenedEntry): Promise<boolean> {
  const { core } = context;
  const { replica, seq, plain } = entry;
  if (plain === undefined || !core.rules.deletions.mayDelete) return true;
  const { document, lamport, operations } = plain;
  const author = authorsIn(core).memberOf(replica);
  const formerOwner = core.membership.get().owners.find((owner) => owner === author);
  for (const [index, operation] of operations.entries()) {
    const amendment = amendmentOf(operation);
    if (amendment?.kind === "erase" && !(await deleteMessage(core, document, amendment.message)))
      return false;
    if (formerOwner === undefined || document !== core.documents.settings) continue;
    const deletion = noteDeletionOf({ ...operation, id: { replica, seq, index }, lamport });
    if (deletion?.step === "erase" && !(await deleteNotes(context, deletion.notes, formerOwner)))
      return false;
  }
  return true;
}

async function deleteMessage(core: SpaceCore, channel: DocumentId, stamp: Stamp): Promise<boolean> {
  const stored = await new ChannelAmendments(core, channel).find(stamp);
  if (stored === undefined || !core.rules.mayModerate) return true;
  const all = await core.device.models.amendments(core.tag, channel, stamp.lamport, stamp.lamport);
  const amended = new AmendedMessage(stored, all, authorsIn(core));
  if (amended.isDeleted) return true;
  const isErased = await isErasedAtRelay(core, core.catchUp.sessions, stored.id);
  if (isErased) await appendDeletions(core, channel, [amended], allSupportModeration(core));
  return isErased !== undefined;
}

async function deleteNotes(
  context: Context,
  notes: readonly DocumentId[],
  by: MemberId,
): Promise<boolean> {
  const { core, catalog } = context;
  const { byNote } = core.rules.deletions;
  await catalog.untilCurrent();
  const isKept = (note: DocumentId): boolean =>
    catalog.tree.get().get(note)?.kind === "page" && !byNote.get().has(note);
  if (!notes.some(isKept)) return true;
  const { tree, channels } = await readStoredCatalog(core);
  const firstEntries = await firstEntriesOf(core, notes);
  for (const note of notes.filter((each) => !channels.has(each))) {
    const isInUse = !tree.is("trashed", note);
    // One erased entry can hide all later edits. Without a copy, the evidence must be stronger.
    const isGone = isInUse
      ? await isAnyErased(core, firstEntries.get(note) ?? [])
      : await isGoneAtRelay(core, note, by, core.catchUp.sessions);
    if (isGone === undefined) return false;
    if (!isGone || !isKept(note) || (isInUse && !(await replaceByCopy(context, note)))) continue;
    await appendStep(core, "confirm", [note]);
  }
  return true;
}

/** False if the note has content that this version cannot copy. */
async function replaceByCopy({ catalog, openNotes }: Context, note: DocumentId): Promise<boolean> {
  const { duplicateNote } = await import("../notes/duplicate-note.ts");
  const tree = catalog.tree.get();
  const row = tree.get(note);
  if (row === undefined) return false;
  const copy = catalog.newNoteId();
  const open = await openNotes.carry(copy);
  try {
    if ((await duplicateNote(openNotes, note, async () => copy)) === undefined) return false;
    await open.commit?.();
  } finally {
    await open.close();
  }
  const parent = tree.parentOf(note);
  await catalog.createNotes([{ ...row, id: copy, parent, place: { after: note } }]);
  for (const { id } of tree.childrenOf(note)) await catalog.moveNote(id, copy, "last");
  return true;
}

async function isAnyErased(core: SpaceCore, ids: readonly OpId[]): Promise<boolean | undefined> {
  for (const id of ids) {
    const isErased = await isErasedAtRelay(core, core.catchUp.sessions, id);
    if (isErased !== false) return isErased;
  }
  return false;
}

/** Each note's first entry in each log, and the last ones that its compacted state includes. */
async function firstEntriesOf(
  core: SpaceCore,
  notes: readonly DocumentId[],
): Promise<ReadonlyMap<DocumentId, readonly OpId[]>> {
  const { store, models } = core.device;
  const found = new Map(notes.map((note): [DocumentId, OpId[]] => [note, []]));
  for (const { replica, from } of await store.heads(core.tag)) {
    for await (const { seq, plain } of entriesFrom(core, replica, from)) {
      const ids = plain && found.get(plain.document);
      if (ids && ids.at(-1)?.replica !== replica) ids.push({ replica, seq, index: 0 });
    }
  }
  for (const [note, ids] of found) {
    const { snapshot } = await models.document(core.tag, note);
    for (const [replica, seq] of snapshot?.vector ?? []) ids.push({ replica, seq, index: 0 });
  }
  return found;
}

async function* entriesFrom(
  { keyring, device: { store } }: SpaceCore,
  log: ReplicaId,
  first: number,
): AsyncGenerator<OpenedEntry> {
  for (let seq = first; ;) {
    const entries = await openHeld({ keyring, store }, log, seq, readBytesMax);
    if (entries.length === 0) return;
    yield* entries;
    seq += entries.length;
  }
}
