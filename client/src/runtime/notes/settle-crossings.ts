/**
 * Settles the edits of a note that crossed: one side's words stay in the note, and the other's
 * become a suggestion (docs/protocol/notes.md#crossed-edits). Loads Yjs.
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { documentRow } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { deleteRepeatedAcceptances, repeatedAcceptances } from "@skein/shared/note/acceptances.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { contextsIn } from "@skein/shared/note/edit-context.ts";
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import {
  forgetSettlement,
  recordSettlement,
  repeatedSettlements,
  settlementsIn,
} from "@skein/shared/note/settlements.ts";
import type * as Y from "yjs";
import { deletedCopies, deleteTwice } from "../../model/crossings/crossed-splits.ts";
import { type Crossing, writeLink } from "../../model/crossings/crossing.ts";
import { type Edit, editsOf, headsOf, inStep, pairsIn } from "../../model/crossings/edits.ts";
import { findCrossings, type Findings } from "../../model/crossings/find-crossings.ts";
import { Replay } from "../../model/crossings/replay.ts";
import { writeMerge } from "../../model/crossings/write-merge.ts";
import { type CharId, deleteChars } from "../../model/history/cuts.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { stampOfName } from "../chat/api.ts";
import { announceSuggestions } from "../comments/announce-suggestions.ts";
import { postConflicts } from "./conflict-comments.ts";
import { type Examined, readExamined, storeExamined } from "./examined-edits.ts";
import { readMergeInput } from "./merge-input.ts";
import type { OpenNotes } from "./open-notes.ts";

interface Target {
  readonly core: SpaceCore;
  readonly notes: OpenNotes;
  readonly note: DocumentId;
  /** Whether this device waits for another one to settle first, or for a typist to pause. */
  readonly waits: (found: Findings) => boolean;
}

/** `later`: the note is changing, or it is another device's turn. */
export type Outcome = Examined | "later" | undefined;

const nothing: Findings = { lines: [], lost: [], values: [], writers: [] };

/** Returns undefined if the note cannot be read or written. */
export async function settleCrossings(
  target: Target,
  known: Examined | undefined,
): Promise<Outcome> {
  const { core, note } = target;
  const row = await core.device.kv.read([stores.documents], (tx) =>
    documentRow(tx, core.tag, note),
  );
  const before = known ?? (await readExamined(core, note));
  if (row.last === before.upTo) return before;
  const input = await readMergeInput(core, note);
  if (input === undefined) return undefined;
  const { upTo, steps } = input;
  const writers = new Set(steps.map((step) => ("id" in step ? step.id.replica : step)));
  if (writers.size < 2)
    return { upTo, inStep: new Set([...writers].filter((each) => typeof each === "string")) };

  const positions = [...input.vector].join();
  let inSnapshot = before.inSnapshot?.positions === positions ? before.inSnapshot : undefined;
  const edits = editsOf(input, () => {
    inSnapshot ??= { positions, contexts: contextsIn(new Replay({ ...input, steps: [] }).doc) };
    return inSnapshot.contexts;
  });
  // The numbers start again when the space is reloaded from a snapshot.
  const firstNew = upTo < before.upTo ? 0 : steps.length - (upTo - before.upTo);
  const isNew = ({ number, step }: Edit): boolean => number >= firstNew || "state" in step;
  const isOwn = ({ run }: Edit): boolean => run.replica === core.replica;
  const isApart = pairsIn(headsOf(edits)).some((pair) => pair.some(isNew));
  const isSplit = edits.some(isOwn) && deleteTwice(edits.filter(isNew), edits);
  const examined = { upTo, inSnapshot, inStep: inStep(edits) };
  if (!isApart && !isSplit) return examined;

  const replay = new Replay(input, edits);
  // The merge could choose the other of two equal texts, and both would be deleted.
  if (repeatedAcceptances(replay.doc).length > 0)
    return (await write(target, nothing, [])) && "later";
  const found = findCrossings(replay, input);
  const copies = isSplit ? deletedCopies(replay, isOwn) : [];
  const settled = new Set(settlementsIn(replay.doc).map(({ crossing }) => crossing));
  const values = found.values.filter(({ name }) => !settled.has(name));
  const hasRepeats = repeatedSettlements(replay.doc).length > 0;
  const isDue = found.lines.length + values.length > 0;
  if (isDue && target.waits(found)) return "later";
  if (isDue || hasRepeats || copies.length > 0) {
    const written = await write(target, { ...found, values }, copies);
    if (written !== "written") return written;
  }
  await storeExamined(core, note, { upTo });
  return examined;
}

async function write(
  target: Target,
  found: Findings,
  copies: readonly CharId[],
): Promise<"written" | "later" | undefined> {
  const { core, notes, note } = target;
  const open = await notes.carry(note, { despiteLock: true });
  try {
    if (open.readOnly.get()) return undefined;
    const { doc } = open;
    if (open.isHeld?.()) return "later";
    doc.transact(deleteRepeatedAcceptances, lineRepairOrigin);
    const writeValues = await postValues(target, doc, found.values);
    // History credits nobody for a settlement, so it must not share an update with typed text.
    await open.commit?.();
    const memberOf = (replica: ReplicaId) => core.memberOf(replica);
    const suggestions = writeMerge(doc, found, { memberOf, nowMs: core.device.env.clock.now() });
    writeValues();
    if (copies.length > 0)
      doc.transact((transaction) => deleteChars(transaction, copies), lineRepairOrigin);
    await withdrawRepeats(target, doc);
    await open.commit?.();
    if (suggestions === undefined) return "later";
    await announceSuggestions(core, { id: note, doc }, suggestions);
    await open.commit?.();
  } finally {
    await open.close();
  }
  await core.untilApplied(core.head.get());
  return "written";
}

/**
 * An address or a caption is not part of the text, so a comment keeps the one that lost. Returns a
 * function that writes those that stand.
 */
async function postValues(
  target: Target,
  doc: Y.Doc,
  values: readonly Crossing[],
): Promise<() => void> {
  const settled = new Set(settlementsIn(doc).map(({ crossing }) => crossing));
  const due = values.filter(({ name }) => !settled.has(name));
  // A crash can then repeat a comment, but not lose one.
  const posted = await postConflicts(
    target.core,
    target.note,
    due.map(({ conflict }) => conflict),
  );
  return () =>
    doc.transact(() => {
      for (const [at, crossing] of due.entries()) {
        writeLink(doc, crossing);
        const comments = posted[at] ?? [];
        recordSettlement(doc, {
          crossing: crossing.name,
          client: doc.clientID,
          comments,
          removed: 0,
        });
      }
    }, lineRepairOrigin);
}

/** Deletes the comments of a second settlement of one crossing. Only their author can. */
async function withdrawRepeats({ core, note }: Target, doc: Y.Doc): Promise<void> {
  const channel = commentsOn(core.device.suite, note);
  for (const repeat of repeatedSettlements(doc)) {
    const stamps = repeat.comments.flatMap((name) => stampOfName(name) ?? []);
    const own = stamps.filter(({ id }) => id.replica === core.replica);
    for (const message of own)
      await core.append(channel, () => [encodeAmendment({ kind: "delete", message })]);
    if (own.length > 0) doc.transact(() => forgetSettlement(doc, repeat), lineRepairOrigin);
  }
}
