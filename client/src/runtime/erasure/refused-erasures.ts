/**
 * Handles notes that an owner erased before that owner's demotion was known. The demotion voids
 * ("refuses") the erasure, so a current owner issues it again. If its author may no longer write at
 * all, the note is restored instead (late-erasures.ts).
 */
import type { NoteDeletion } from "@skein/shared/catalog/note-deletion.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { isErasedAtRelay } from "../moderation/review-deletions.ts";
import { appendStep } from "./owner-steps.ts";
import { readStoredCatalog, textOperationsOf } from "./stored-catalog.ts";

type Sessions = () => Iterable<Session>;

export const wasRestored = ({ rules }: SpaceCore, note: DocumentId): boolean =>
  rules.deletions.restorations.get().some(({ notes }) => notes.includes(note));

/** Whether a void step's device may no longer write, or its notes were restored for that reason. */
export function isLate(
  core: SpaceCore,
  { id, notes }: Pick<NoteDeletion, "id" | "notes">,
): boolean {
  const next = core.gate.passes({ replica: id.replica, seq: Number.MAX_SAFE_INTEGER });
  return next === "built on" || notes.some((note) => wasRestored(core, note));
}

/** Resolves with false if the relay has to be asked again. */
export async function repeatRefused(
  core: SpaceCore,
  erasedHere: ReadonlySet<DocumentId>,
  sessions: Sessions,
): Promise<boolean> {
  const { deletions } = core.rules;
  let isDone = true;
  for (const { id, step, notes } of deletions.mayDelete ? deletions.refused.get() : []) {
    const author = authorsIn(core).memberOf(id.replica);
    const formerOwner = core.membership.get().owners.find((owner) => owner === author);
    if (step !== "erase" || formerOwner === undefined || isLate(core, { id, notes })) continue;
    const due: DocumentId[] = [];
    for (const note of notes.filter((each) => deletions.byNote.get().get(each)?.step !== "erase")) {
      const isGone =
        erasedHere.has(note) || (await isGoneAtRelay(core, note, formerOwner, sessions));
      if (isGone === true) due.push(note);
      isDone &&= isGone !== undefined;
    }
    if (due.length === 0) continue;
    const { tree, channels } = await readStoredCatalog(core);
    // The note may have been returned to the trash, restored and edited since.
    const isInUse = (note: DocumentId): boolean =>
      tree.get(note) !== undefined && !tree.is("trashed", note);
    await appendStep(
      core,
      "erase",
      due.filter((note) => !isInUse(note) && (erasedHere.has(note) || !channels.has(note))),
    );
  }
  return isDone;
}

async function isGoneAtRelay(
  core: SpaceCore,
  note: DocumentId,
  by: MemberId,
  sessions: Sessions,
): Promise<boolean | undefined> {
  const { snapshot, updates } = await core.device.models.document(core.tag, note);
  const earliest = new Map(snapshot?.vector);
  for (const id of [...updates.map((each) => each.id), ...(await textOperationsOf(core, note))])
    if (!earliest.has(id.replica)) earliest.set(id.replica, id.seq);
  // Anyone can erase their own entries, so the evidence must be an erased entry of every other
  // writer.
  const others = [...earliest].filter(([log]) => authorsIn(core).memberOf(log) !== by);
  for (const [replica, seq] of others.length > 0 ? others : earliest) {
    const isErased = await isErasedAtRelay(core, sessions, { replica, seq, index: 0 });
    if (isErased !== true) return isErased;
  }
  return earliest.size > 0;
}
