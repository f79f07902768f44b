/** Saves a view as a CSV file. */
import { fileNames } from "../../../model/export/file-names.ts";
import { writeCsv } from "../../../model/lists/files/csv.ts";
import { viewCells } from "../../../model/lists/files/view-cells.ts";
import type { ShownView } from "../../../runtime/lists/api.ts";
import { t } from "../../../language/t.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { saveBlob } from "../../files/save-blob.ts";

export function exportView(shown: ShownView, title: string): void {
  if (!shown.isComplete) {
    showNotice(t("Some rows have not arrived yet. Try again when the list is complete."));
    return;
  }
  const problem = shown.problems.find(({ part }) => part === "filter");
  if (problem !== undefined) {
    showNotice(problem.reason);
    return;
  }
  const text = writeCsv(viewCells(shown, shown.roster));
  saveBlob(new Blob([text], { type: "text/csv" }), fileNames()(title, "", ".csv"));
}
