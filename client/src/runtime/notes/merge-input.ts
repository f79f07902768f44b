/** Reads the edits of a note that may have been made apart, and the text that they started from. */
import { isUpdate } from "@skein/shared/device/retained-edit-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { MergeInput } from "../../model/crossings/merge-input.ts";
import { readEdits } from "./retained-edits.ts";

/** Undefined while the note's snapshot is pending. */
export async function readMergeInput(
  core: Pick<SpaceCore, "device" | "tag">,
  note: DocumentId,
): Promise<MergeInput | undefined> {
  const edits = await readEdits(core, note, { onlyIfNeeded: true });
  if (edits === undefined) return undefined;
  const authors = new NoteAuthors(core.device.suite, note);
  const steps = edits.steps.flatMap((step): MergeInput["steps"] => {
    if (!isUpdate(step)) return [step];
    const { id, lamport } = step;
    return authors.authored([step]).map((authored) => ({ ...authored, id, lamport }));
  });
  const { base, upTo } = edits;
  return { snapshot: base?.state, vector: base?.vector ?? new Map(), steps, upTo };
}
