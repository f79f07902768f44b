/** Reads the edits of a note that may have been made apart, and the text that they started from. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { MergeInput } from "../../model/crossings/merge-input.ts";

/** Undefined while the note's snapshot is pending. */
export async function readMergeInput(
  { device, tag }: Pick<SpaceCore, "device" | "tag">,
  note: DocumentId,
): Promise<MergeInput | undefined> {
  const { snapshot, updates, upTo, pending } = await device.models.document(tag, note);
  if (pending) return undefined;
  const authors = new NoteAuthors(device.suite, note);
  const steps = updates.flatMap(({ id, lamport }, at) =>
    authors.authored(updates.slice(at, at + 1)).map((authored) => ({ ...authored, id, lamport })),
  );
  return { snapshot: snapshot?.bytes, steps, upTo };
}
