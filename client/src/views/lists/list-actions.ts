/** All writes of the list screens. Each tells the user if it was not saved. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { columnsMax, type DefinitionChange, rowsMax } from "../../model/lists/list.ts";
import { announcingEdits } from "../../runtime/api/announce-rows.ts";
import { notAnnounced } from "../../runtime/api/announce-task.ts";
import { formOf } from "../../runtime/api/row-forms.ts";
import type {
  CellEdit,
  ListRefusal,
  ListSource,
  NewRow,
  SpaceLists,
} from "../../runtime/lists/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { CellHistory } from "./cell-history.ts";

function refusalText(refusal: ListRefusal): string {
  switch (refusal) {
    case "gone":
      return t("The change was not saved, because that part of the list no longer exists.");
    case "refused":
      return t("The change was not saved, because the note is read-only or locked.");
    case "invalid":
      return t("The change was not saved, because the note’s YAML has an error.");
    case "too large":
      return t(
        "The change is too large. A list holds up to {rows, number} rows and {columns, number} columns.",
        { rows: rowsMax, columns: columnsMax },
      );
  }
}

/** Resolves with undefined, after a notice, if the write was refused or failed. */
async function reported<Saved extends { readonly kind: "saved" }>(
  write: Promise<Saved | { readonly kind: ListRefusal }>,
): Promise<Saved | undefined> {
  const result = await write.catch(() => undefined);
  if (result?.kind === "saved") return result;
  showNotice(
    result
      ? refusalText(result.kind)
      : t("That could not be saved on this device. Please try again."),
  );
  return undefined;
}

export interface ListActions {
  /**
   * Resolves with whether all of them were saved.
   * @param added the rows that `undo` removes when it reverts these edits.
   */
  setCells(edits: readonly CellEdit[], added?: readonly DocumentId[]): Promise<boolean>;
  /** Reverts the last `setCells` that has not been reverted. */
  undo(): void;
  addRows(list: DocumentId, rows: readonly NewRow[]): Promise<readonly DocumentId[] | undefined>;
  removeRows(rows: readonly DocumentId[]): Promise<unknown>;
  change(
    source: ListSource,
    change: DefinitionChange,
  ): Promise<{ readonly id?: string } | undefined>;
}

export const listActions = (space: Space, lists: SpaceLists): ListActions =>
  reportingActions(space, {
    ...lists,
    ...announcingEdits(space, lists, (sending) => attempt(sending, notAnnounced)),
  });

function reportingActions(space: Space, lists: SpaceLists): ListActions {
  const history = new CellHistory((row) => formOf(lists, row)?.row);
  const write = async (edits: readonly CellEdit[]): Promise<boolean> =>
    (await reported(
      lists.setCells(edits).then((kind) => (kind === "saved" ? { kind } : { kind })),
    )) !== undefined;
  const removeRows: ListActions["removeRows"] = (rows) =>
    Promise.all(rows.map((row) => space.trashAndAnnounce(row, true)));
  // An undo compares cells with what was written, so it waits for the writes before it.
  let written: Promise<unknown> = Promise.resolve();
  return {
    setCells(edits, added) {
      history.record(edits, added);
      const writing = write(edits);
      written = Promise.all([written, writing]).then(() => {});
      return writing;
    },
    undo() {
      const undoing = written.then(() => {
        const { edits, added } = history.pop();
        return Promise.all([write(edits), removeRows(added)]);
      });
      written = undoing.catch(() => {});
      attempt(undoing, t("The note could not be moved. Please try again."));
    },
    addRows: async (list, rows) => (await reported(lists.addRows(list, rows)))?.rows,
    removeRows,
    change: (source, change) => reported(lists.change(source, change)),
  };
}
