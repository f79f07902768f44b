/** Imports CSV as a note with a table. Cells stay text: no number or date is interpreted. */
// oxlint-disable-next-line typescript/triple-slash-reference -- other projects compile this file too.
/// <reference path="../../lists/files/papaparse.d.ts" />
import papa from "papaparse";
import { t } from "../../../language/t.ts";
import type { SavedNode } from "../../export/space-file.ts";
import { pasteCellsMax } from "../../note/paste-slices.ts";
import { fileNode, headOf, line, withBreaks } from "../foreign-text.ts";
import type { NoteFormat, ReadContext, SourceAdapter } from "../note-source.ts";

/** @param isKey the cell is in the first column, and no other row starts with the same value. */
type CellReader = (
  value: string,
  isKey: boolean,
  path: string,
  context: ReadContext,
) => readonly SavedNode[];

export const csvFormat = (readCell: CellReader): NoteFormat => ({
  head: (path) => headOf(path, ""),
  read(path, text, _, context) {
    const { rows: all, isValid } = rowsOf(text);
    const width = all.reduce((most, row) => Math.max(most, row.findLastIndex(Boolean) + 1), 0);
    if (!isValid || width * all.length > pasteCellsMax) {
      const remark = isValid
        ? t(
            "has more than {count, plural, one {# cell} other {# cells}}, so the table is attached as a CSV file",
            { count: pasteCellsMax, context: "remark after a file name" },
          )
        : t("has a misplaced quotation mark, so the table is attached as a CSV file", {
            context: "remark after a file name",
          });
      context.remark("changed", remark);
      return [fileNode(path)];
    }
    if (width === 0) return [];
    // Spreadsheets often have a title above the header.
    const isTitle = (row: readonly string[]) => row.findLastIndex(Boolean) === 0;
    const start = Math.max(
      0,
      all.findIndex((row) => !isTitle(row)),
    );
    const rows = all.slice(start);
    const byKey = Map.groupBy(rows.slice(1), ([key]) => key);
    const content = rows.map((row, at) => ({
      type: "tableRow",
      content: Array.from({ length: width }, (_, column) => {
        const value = row[column] ?? "";
        const isKey = at > 0 && column === 0 && value !== "" && byKey.get(value)?.length === 1;
        const paragraph = { type: "paragraph", content: readCell(value, isKey, path, context) };
        return { type: at === 0 ? "tableHeader" : "tableCell", content: [paragraph] };
      }),
    }));
    return [...all.slice(0, start).map(([title = ""]) => line(title)), { type: "table", content }];
  },
});

/** Uses the delimiter that gives the most rows of one width. A comma loses ties: it may be a decimal sign. */
function rowsOf(text: string): { readonly rows: readonly string[][]; readonly isValid: boolean } {
  const [hint = "", named] = /^"?sep=(.)"?\n/u.exec(text) ?? [];
  const parse = (delimiter: string) => {
    const { data, errors } = papa.parse(text.slice(hint.length), {
      delimiter,
      newline: "\n",
      skipEmptyLines: "greedy",
    });
    const widths = [...Map.groupBy(data, ({ length }) => length)];
    const score = Math.max(0, ...widths.map(([width, rows]) => (width > 1 ? rows.length : 0)));
    const rows = data.map((row) => row.map((cell) => cell.trim()));
    // One semicolon in a single column is no delimiter.
    return {
      rows,
      isValid: errors.length === 0,
      score: score > 1 || data.length === 1 ? score : 0,
    };
  };
  if (named !== undefined) return parse(named);
  const best = ["\t", ";", ",", "|"].map(parse).reduce((a, b) => (b.score > a.score ? b : a));
  return best.score > 0 ? best : parse(",");
}

const format = csvFormat(withBreaks);

/** Among notes, a CSV file is an attachment. */
export const csv: SourceAdapter = (files) =>
  files.some((file) => file.format !== undefined)
    ? files
    : files.map((file) => (/\.[ct]sv$/iu.test(file.path) ? { ...file, format } : file));
