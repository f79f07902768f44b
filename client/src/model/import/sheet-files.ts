/** Reads a CSV file, and turns it into the notes of a list. */
import { t } from "../../language/t.ts";
import type { Roster } from "../chat/roster.ts";
import { nodesOf, type SavedNode } from "../export/space-file.ts";
import { type Cells, readCsv } from "../lists/files/csv.ts";
import {
  captionLinesMax,
  captionOf,
  type ListPlan,
  type PlannedList,
  rowsOf,
  widthOf,
} from "../lists/files/sheet.ts";
import { readDefinition } from "../lists/definition.ts";
import { listContent } from "../lists/list-content.ts";
import { columnsMax, rowsMax } from "../lists/list.ts";
import { definitionYaml } from "../lists/write-definition.ts";
import { decodeText } from "../text/decode-text.ts";
import { encodingRemark, fileRemark } from "./file-remarks.ts";
import { headOf, line, type TextHead } from "./foreign-text.ts";
import type { AdapterContext, SourceFile } from "./note-source.ts";
import { Unreadable, type VaultFile } from "./vault-file.ts";
import { nameOf } from "./vault-map.ts";

/** A CSV file that is about to become a list. */
export interface Sheet {
  readonly path: string;
  readonly title: string;
  readonly cells: Cells;
  readonly plan: ListPlan;
}

export interface SheetOptions {
  readonly roster: Roster;
  /** `VaultReader.sheets` of a first reading, as the user has confirmed them. */
  readonly sheets?: readonly Sheet[] | undefined;
}

const sheetBytesMax = 20_000_000;
/** A row is exported as front matter, which has a limit. */
const rowCharsMax = 50_000;

const refusal = (path: string, remark: string): Unreadable =>
  new Unreadable(
    t("Nothing can be imported: {problem}.", { problem: fileRemark(nameOf(path), remark) }),
  );

export const tooManyRows = (path: string): Unreadable =>
  refusal(
    path,
    t("has more rows than the {count, number} that a list can hold", {
      count: rowsMax,
      context: "remark after a file name",
    }),
  );

const tooLarge = (path: string): Unreadable =>
  refusal(
    path,
    t(
      "is too large for a list, which can have {size, number} MB, {columns, number} columns and {characters, number} characters in a row",
      {
        size: sheetBytesMax / 1e6,
        columns: columnsMax,
        characters: rowCharsMax,
        context: "remark after a file name",
      },
    ),
  );

/** Rejects with `Unreadable` if the file cannot be a list. */
export async function readCells(
  { path, size, open }: VaultFile,
  { signal, remark }: Pick<AdapterContext, "signal" | "remark">,
): Promise<Cells> {
  if (size > sheetBytesMax) throw tooLarge(path);
  const decoded = await decodeText(new Uint8Array(await (await open(signal)).arrayBuffer()));
  if (decoded === undefined)
    throw refusal(path, t("cannot be read", { context: "remark after a file name" }));
  if (decoded.guessed !== undefined) remark("letters", path, encodingRemark(decoded.guessed));
  const read = readCsv(decoded.text, rowsMax + captionLinesMax + 1);
  if (read.kind === "too many rows") throw tooManyRows(path);
  if (read.kind === "misplaced quote")
    throw refusal(
      path,
      t("has a misplaced quotation mark in line {line, number}", {
        line: read.line,
        context: "remark after a file name",
      }),
    );
  const { cells } = read;
  if (widthOf(cells) > columnsMax || cells.some((row) => row.join("").length > rowCharsMax))
    throw tooLarge(path);
  return cells;
}

export function sheetOf(path: string, cells: Cells, plan: ListPlan): Sheet {
  if (rowsOf(cells, plan).length > rowsMax) throw tooManyRows(path);
  return { path, title: headOf(path, "").title, cells, plan };
}

const titled = (title: string): TextHead => ({ ...headOf("", ""), title });

/** @param identity is the same in every import of this note. */
export function madeFile(path: string, identity: string, title: string, read: Read): SourceFile {
  const blob = new Blob([JSON.stringify(identity)]);
  return {
    path,
    size: blob.size,
    modifiedMs: undefined,
    open: async () => blob,
    format: { head: () => titled(title), read },
  };
}

type Read = NonNullable<SourceFile["format"]>["read"];

export function listFile(sheet: Sheet, list: PlannedList, identity: string): SourceFile {
  const yaml = definitionYaml(list);
  if (readDefinition(yaml) === undefined) throw tooLarge(sheet.path);
  const nodes: SavedNode[] = nodesOf(listContent(yaml));
  const caption = captionOf(sheet.cells, sheet.plan).map(line);
  const read = (): SavedNode[] => nodes.toSpliced(1, caption.length > 0 ? 1 : 0, ...caption);
  return { ...madeFile(sheet.path, identity, sheet.title, read), isList: true, isNew: true };
}
