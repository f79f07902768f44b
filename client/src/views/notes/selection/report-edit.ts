/** Says what an action on several notes did, and offers one Undo for all of them. */
import { t } from "../../../language/t.ts";
import { attempt } from "../../../ui/attempt.ts";
import { showNotice } from "../../../ui/notices.tsx";
import type { BulkEdit } from "./bulk-edits.ts";
import { clearSelection } from "./change-selection.ts";

export function reportEdit(
  editing: Promise<BulkEdit>,
  describe: (changed: BulkEdit["changed"]) => string | Promise<string>,
): void {
  const report = async (): Promise<void> => {
    const edit = await editing;
    const { changed, refusedCount: count } = edit;
    const refused =
      count === 0
        ? ""
        : t(
            "{count, plural, one {# item was} other {# items were}} left unchanged because of a lock.",
            { count },
          );
    if (changed.length === 0) return showNotice(refused || t("Nothing needed to change."));
    showNotice(`${await describe(changed)} ${refused}`.trim(), {
      label: t("Undo"),
      run: () => attempt(edit.undo(), t("Undo failed. Please try again.")),
    });
  };
  clearSelection();
  attempt(report(), t("Some notes could not be changed. Please try again."));
}
