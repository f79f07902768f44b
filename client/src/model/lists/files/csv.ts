/** Reads and writes CSV files and the tab-separated cells of the clipboard. Every cell stays text. */
// oxlint-disable-next-line typescript/triple-slash-reference -- other projects compile this file too.
/// <reference path="./papaparse.d.ts" />
import papa from "papaparse";
import { normalizeText } from "../../text/decode-text.ts";

export type Cells = readonly (readonly string[])[];

export type ReadCsv =
  | { readonly kind: "cells"; readonly cells: Cells }
  | { readonly kind: "misplaced quote"; readonly line: number }
  | { readonly kind: "too many rows" };

/** The first wins a tie. A comma comes late, because it may be a decimal sign. */
const delimiters = ["\t", "; ", ";", ", ", ",", "|"];
const sampledRows = 50;

/**
 * Omits empty rows.
 * @param text Decoded, with LF line endings.
 */
export function readCsv(text: string, rowsMax: number): ReadCsv {
  const [hint = "", named] = /^"?sep=(.)"?\n|^```\w*\n/u.exec(text) ?? [];
  // Text that was copied from Markdown is in a code fence.
  const body = text.slice(
    hint.length,
    hint.startsWith("`") ? /```\s*$/u.exec(text)?.index : undefined,
  );
  const delimiter = named ?? delimiterOf(body);
  const { data, errors } = parse(body, delimiter);
  const [error] = errors;
  if (error !== undefined)
    return {
      kind: "misplaced quote",
      line: text.slice(0, hint.length + error.index).split("\n").length,
    };
  if (data.length > rowsMax) return { kind: "too many rows" };
  return { kind: "cells", cells: data.map((row) => row.map(withoutGuard)) };
}

const parse = (text: string, delimiter: string, preview = 0): ReturnType<typeof papa.parse> =>
  papa.parse(text, { delimiter, newline: "\n", skipEmptyLines: "greedy", preview });

/** The delimiter that gives the most rows of one width. */
function delimiterOf(text: string): string {
  const scored = delimiters.map((delimiter) => {
    const { data, errors } = parse(text, delimiter, sampledRows);
    const widths = [...Map.groupBy(data, ({ length }) => length)];
    const score = Math.max(0, ...widths.map(([width, rows]) => (width > 1 ? rows.length : 0)));
    // One semicolon in a single column is no delimiter.
    const isPlausible = score > 1 || data.length === 1;
    return { delimiter, score: isPlausible ? score - errors.length : 0 };
  });
  const best = scored.reduce((a, b) => (b.score > a.score ? b : a));
  return best.score > 0 ? best.delimiter : ",";
}

/**
 * With a byte order mark, without which Excel misreads UTF-8. Every cell is quoted, so that no
 * reader takes one of its characters for the delimiter.
 */
export const writeCsv = (cells: Cells): string =>
  `\uFEFF${papa.unparse(guarded(cells), { delimiter: ",", newline: "\r\n", quotes: true })}\r\n`;

/** Reads cells that were copied from a spreadsheet. Empty rows keep their place. */
export function readTsv(copied: string): Cells {
  const text = normalizeText(copied).replace(/\n$/u, "");
  const { data, errors } = papa.parse(text, {
    delimiter: "\t",
    newline: "\n",
    skipEmptyLines: false,
  });
  // Spreadsheets do not quote a cell that merely starts with a quotation mark.
  const rows = errors.length > 0 ? text.split("\n").map((line) => line.split("\t")) : data;
  return rows.map((row) => row.map(withoutGuard));
}

export const writeTsv = (cells: Cells): string =>
  papa.unparse(guarded(cells), { delimiter: "\t", newline: "\n" });

const negativeNumber = /^'*-\p{Sc}?[.,]?\d[\d.,\p{Zs}]*(?:e[+-]?\d+)?[%\p{Sc}]?$/iu;

/**
 * Whether a spreadsheet could run the value as a formula. Leading apostrophes are ignored, so that
 * adding and removing the guard is lossless.
 */
const needsGuard = (value: string): boolean =>
  /^'*\s*[=+\-@＝＋－＠]./su.test(value) && !negativeNumber.test(value);

const guarded = (cells: Cells): Cells =>
  cells.map((row) => row.map((value) => (needsGuard(value) ? `'${value}` : value)));

const withoutGuard = (value: string): string =>
  value.startsWith("'") && needsGuard(value) ? value.slice(1) : value;
