/** Reads the edits of a note that may have been made apart, and the text that they started from. */
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { isUpdate } from "@skein/shared/device/retained-edit-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { MergeInput } from "../../model/crossings/merge-input.ts";
import { readEdits, vectorOf } from "./retained-edits.ts";

/** Undefined while the note's snapshot is pending. */
export async function readMergeInput(
  core: Pick<SpaceCore, "device" | "tag" | "replica">,
  note: DocumentId,
): Promise<MergeInput | undefined> {
  const edits = await readEdits(core, note, { onlyIfNeeded: true });
  if (edits === undefined) return undefined;
  const authors = new NoteAuthors(core.device.suite, note);
  const steps = edits.steps.flatMap((step, at): MergeInput["steps"] => {
    if (!isUpdate(step)) {
      const known = vectorOf({ base: edits.base, steps: edits.steps.slice(0, at) });
      return [{ ...step, firstNew: firstNew(step.vector, known, core.replica) }];
    }
    const { id, lamport } = step;
    return authors.authored([step]).map((authored) => ({ ...authored, id, lamport }));
  });
  const { base, upTo } = edits;
  return { snapshot: base?.state, vector: base?.vector ?? new Map(), steps, upTo };
}

/** New entries of the own log come from another copy of this device, which this one has not seen. */
const firstNew = (vector: VersionVector, known: VersionVector, own: ReplicaId): VersionVector =>
  new Map(
    [...vector]
      .filter(([replica, seq]) => replica !== own && seq > seqOf(known, replica))
      .map(([replica]) => [replica, seqOf(known, replica) + 1]),
  );
