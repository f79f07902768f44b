/**
 * Settles the edits of a note that crossed: one value stays in the note, and the other is posted as
 * a comment (docs/protocol/notes.md#crossed-edits). Loads Yjs.
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { documentRow, type TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import {
  forgetSettlement,
  recordSettlement,
  repeatedSettlements,
  settlementsIn,
} from "@skein/shared/note/settlements.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type * as Y from "yjs";
import { deletedCopies } from "../../model/crossings/crossed-splits.ts";
import { type Crossing, writeLink } from "../../model/crossings/crossing.ts";
import {
  type Edit,
  editsOf,
  mayCross,
  type StoredUpdate,
  suspectsIn,
} from "../../model/crossings/edits.ts";
import { findCrossings } from "../../model/crossings/find-crossings.ts";
import { Replay } from "../../model/crossings/replay.ts";
import { type Restoration, restorationOf, writeRepair } from "../../model/crossings/restoration.ts";
import { type Follows, Sides } from "../../model/crossings/sides.ts";
import { type CharId, deleteChars, itemOf } from "../../model/history/cuts.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { stampOfName } from "../chat/api.ts";
import type { Causality } from "./causality.ts";
import { postConflicts } from "./conflict-comments.ts";
import { type Examined, readExamined, storeExamined } from "./examined-edits.ts";
import type { OpenNotes } from "./open-notes.ts";

interface Target {
  readonly core: SpaceCore;
  readonly notes: OpenNotes;
  readonly note: DocumentId;
  readonly causality: Causality;
}

/** Except for `reading`, only a device that wrote one of the edits settles them. */
export type Occasion = "arrival" | "own turn" | "reading";

interface Findings {
  readonly crossings: readonly Crossing[];
  /** What the text needs if these crossings are settled. */
  readonly restoration: (crossings: readonly Crossing[]) => Restoration;
  readonly copies: readonly CharId[];
  readonly pairs: readonly Sides[];
  readonly apart: readonly number[];
}

const noRestoration = (): Restoration => ({ restored: [], dropped: [] });

/** Returns undefined if this device leaves the note to others, or cannot read it yet. */
export async function settleCrossings(
  target: Target,
  occasion: Occasion,
  known: Examined | undefined,
): Promise<Examined | "other's turn" | undefined> {
  const { core, note } = target;
  const { kv, models } = core.device;
  const row = await kv.read([stores.documents], (tx) => documentRow(tx, core.tag, note));
  const before = known ?? (await readExamined(core, note));
  if (row.last === before.upTo) return before;
  const tail = await models.updatesAfter(core.tag, note, row.snapshot);
  const isOwn = ({ id }: Pick<Edit, "id">): boolean => id.replica === core.replica;
  if (tail === undefined || (occasion !== "reading" && !tail.updates.some(isOwn))) return undefined;
  const { upTo } = tail;
  const edits = editsOf(numbered(target, tail), mayCross);
  // The numbers start again when the space is reloaded from a snapshot.
  const isNew = ({ number }: Edit): boolean => number > before.upTo || upTo < before.upTo;
  const hasNews =
    suspectsIn(edits).some((suspects) => suspects.edits.some(isNew)) ||
    edits.some((edit) => isNew(edit) && (edit.isSettlement || before.apart.includes(edit.client)));
  if (!hasNews) return { ...before, upTo };

  const found = await find(target);
  if (found === undefined) return undefined;
  const { crossings, pairs, apart } = found;
  if (occasion !== "reading" && crossings.length > 0) {
    const authors = pairs.flatMap((sides) => sides.edits.map(({ id }) => id.replica)).toSorted();
    if (!authors.includes(core.replica)) return undefined;
    if (occasion === "arrival" && authors[0] !== core.replica) return "other's turn";
  }
  const isSettled = edits.some(({ isSettlement }) => isSettlement);
  if (isSettled || crossings.length + found.copies.length > 0)
    if (!(await write(target, found))) return undefined;
  const examined = { upTo, apart, isWatched: isSettled || pairs.length > 0 };
  await storeExamined(core, note, examined);
  return examined;
}

function numbered(
  { core, note }: Target,
  { updates, upTo }: { readonly updates: readonly TailUpdate[]; readonly upTo: number },
): readonly StoredUpdate[] {
  const authors = new NoteAuthors(core.device.suite, note);
  return updates.flatMap((stored, at) =>
    authors.authored([stored]).map((authored) => {
      const { id, lamport } = stored;
      return { ...authored, id, lamport, number: upTo - updates.length + at + 1 };
    }),
  );
}

async function find(target: Target): Promise<Findings | undefined> {
  const { core, note, causality } = target;
  const state = await core.device.models.document(core.tag, note);
  if (state.pending) return undefined;
  const edits = editsOf(numbered(target, state));
  // Where the logs cannot tell, nothing is taken for a crossing.
  const follows: Follows = async (later, earlier) =>
    later.lamport > earlier.lamport && ((await causality.follows(later.id, earlier.id)) ?? true);
  const pairs: Sides[] = [];
  for (const each of suspectsIn(edits)) {
    const isKnown = pairs.some((sides) =>
      [0, 1].every((side) => each.edits.some((edit) => sides.roleOf(edit) === side)),
    );
    if (isKnown) continue;
    const sides = await Sides.of(each, edits, follows);
    if (sides !== undefined) pairs.push(sides);
  }
  const latest = new Map(edits.map((edit) => [edit.client, edit]));
  const isApart = (edit: Edit): boolean =>
    pairs.some((sides) => typeof sides.roleOf(edit) === "number");
  const apart = [...latest.values()].filter(isApart).map(({ client }) => client);
  if (pairs.length === 0 && !edits.some(({ isSettlement }) => isSettlement))
    return { crossings: [], restoration: noRestoration, copies: [], pairs, apart };
  const replay = new Replay(state.snapshot?.bytes, edits);
  const settled = new Set(settlementsIn(replay.doc).map(({ crossing }) => crossing));
  const found = findCrossings(replay, edits, pairs);
  const crossings = found.crossings.filter(({ name }) => !settled.has(name));
  const restoration = (due: readonly Crossing[]): Restoration =>
    restorationOf(found.lines.flat(), replay.repairs, due);
  const copies = deletedCopies(
    replay,
    (edit) => edit.isProgram || edit.id.replica === core.replica,
  );
  replay.doc.destroy();
  return { crossings, restoration, copies, pairs, apart };
}

/** Returns false if the note cannot be changed now. */
async function write(target: Target, found: Findings): Promise<boolean> {
  const { crossings, restoration, copies } = found;
  const { core, notes, note } = target;
  const open = await notes.carry(note, { despiteLock: true });
  try {
    if (open.readOnly.get() || open.isHeld?.()) return false;
    const { doc } = open;
    const settled = new Set(settlementsIn(doc).map(({ crossing }) => crossing));
    const due = crossings.filter(({ name }) => !settled.has(name));
    // A note that was already open may lag behind the database.
    if (due.some(({ removed = [] }) => removed.some((char) => !itemOf(doc, char)))) return false;
    // A crash can then repeat a comment, but not lose one.
    const conflicts = due.map(({ conflict }) => conflict);
    const comments = await postConflicts(core, note, conflicts);
    doc.transact((transaction) => {
      deleteChars(transaction, copies);
      const undone = due.flatMap((crossing) => crossing.undone ?? []);
      writeRepair(transaction, restoration(due), undone);
      for (const [at, crossing] of due.entries()) apply(transaction, crossing, comments[at] ?? []);
    }, lineRepairOrigin);
    await withdrawRepeats(target, doc);
    await open.commit?.();
  } finally {
    await open.close();
  }
  await core.untilApplied(core.head.get());
  return true;
}

function apply(transaction: Y.Transaction, crossing: Crossing, comments: readonly string[]): void {
  const { doc } = transaction;
  const { name, removed = [] } = crossing;
  deleteChars(transaction, removed);
  writeLink(doc, crossing);
  const client = doc.clientID;
  recordSettlement(doc, { crossing: name, client, comments, removed: removed.length });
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
