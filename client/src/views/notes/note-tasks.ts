import { Cell } from "../../platform/observable.ts";
import type { OpenNote } from "../../runtime/notes/api.ts";

const counts = new WeakMap<OpenNote["doc"], Cell<number>>();

/** How many pastes and batches of files are still being added. The note stays open for them. */
export function tasksIn({ doc }: OpenNote): Cell<number> {
  const count = counts.get(doc) ?? new Cell(0);
  counts.set(doc, count);
  return count;
}
