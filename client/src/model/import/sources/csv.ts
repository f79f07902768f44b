/** Imports each CSV file as a list. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import { nodesOf } from "../../export/space-file.ts";
import {
  guessExtraRows,
  guessHeader,
  guessPlan,
  plannedList,
  rowsOf,
} from "../../lists/files/sheet.ts";
import { rowContent } from "../../lists/list-content.ts";
import type { AdapterContext, SourceAdapter, SourceFile } from "../note-source.ts";
import { listFile, madeFile, readCells, sheetOf } from "../sheet-files.ts";

/** Among notes, a CSV file is an attachment. */
export const csv: SourceAdapter = async (files, context) => {
  if (files.some((file) => file.format !== undefined)) return files;
  const adapted: SourceFile[][] = [];
  for (const file of files) {
    const isSheet = /\.[ct]sv$/iu.test(file.path);
    adapted.push(isSheet ? await listOf(file, context) : [file]);
  }
  return adapted.flat();
};

async function listOf(file: SourceFile, context: AdapterContext): Promise<SourceFile[]> {
  const cells = await readCells(file, context);
  // It is reported as a file without content.
  if (cells.length === 0) return [];
  const { roster } = context;
  context.ledger?.use(file);
  const sheet = context.confirm(() => {
    const header = guessHeader(cells);
    return sheetOf(
      file.path,
      cells,
      guessPlan(cells, header, roster, guessExtraRows(cells, header)),
    );
  });
  const list = plannedList(cells, sheet.plan, roster);
  // Rows have no ids, so only the same file continues an earlier list. A changed one is a new list.
  const identity = toHex(sha256(new TextEncoder().encode(JSON.stringify([cells, sheet.plan]))));
  const own = listFile(sheet, list, identity);
  const rows = rowsOf(cells, sheet.plan).map((texts, position): SourceFile => {
    const row = list.rowOf(texts);
    const path = `${file.path}/${position}`;
    return {
      ...madeFile(path, identity, row.title, () => nodesOf(rowContent(row.cells))),
      row: { list: own.open, position },
      isNew: true,
    };
  });
  return [own, ...rows];
}
