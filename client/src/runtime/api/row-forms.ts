import type { DocumentId } from "@skein/shared/id/id.ts";
import type { RowForm, SpaceLists } from "../lists/api.ts";

/** Undefined if the note is not a row, or has not been read. */
export function formOf(lists: SpaceLists, row: DocumentId): RowForm | undefined {
  const form = lists.watchRow(row).get();
  return typeof form === "string" ? undefined : form;
}

/** Lists show a write when it resolves only if one of their notes is being watched. */
export async function whileWatching<T>(
  lists: SpaceLists,
  note: DocumentId,
  task: () => Promise<T>,
): Promise<T> {
  const stop = lists.watchRow(note).subscribe(() => {});
  try {
    return await task();
  } finally {
    stop();
  }
}
