import { expect, it } from "vitest";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Row } from "../../model/lists/list.ts";
import { CellHistory } from "./cell-history.ts";

it("undoes edits from the last to the first, except cells that someone has changed since", () => {
  const [row, added] = ["r", "n"] as DocumentId[] as [DocumentId, DocumentId];
  const cells = new Map([["note.a", "1"]]);
  const history = new CellHistory(() => ({ cells, conflicts: new Map() }) as unknown as Row);
  const write = (values: Record<string, string>, rows: DocumentId[] = []): void => {
    history.record([{ row, cells: values }], rows);
    for (const [column, value] of Object.entries(values)) cells.set(column, value);
  };
  write({ "note.a": "2", "note.b": "x" });
  write({ "note.c": "pasted" }, [added]);
  write({ "note.c": "pasted" });
  cells.set("note.b", "Ben’s");
  expect([history.pop(), history.pop(), history.pop()]).toEqual([
    { edits: [{ row, cells: { "note.c": "" } }], added: [added] },
    { edits: [{ row, cells: { "note.a": "1" } }], added: [] },
    { edits: [], added: [] },
  ]);
});
