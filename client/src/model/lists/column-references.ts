/** Finds the columns that a filter or formula names, also if it cannot be compiled. */
import type { ColumnId } from "./list.ts";

/** A quoted text, a name, or any other character. */
const token = /"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|[\p{L}_$][\p{L}\p{M}\p{N}_$]*|\S/gsu;
const keywords = new Set(["file", "note", "this", "formula"]);
/** The names that are followed by a property's key. */
const holders = new Set(["note", "this", "properties", "hasProperty"]);

export const columnsUsedBy = (expression: string): ColumnId[] =>
  [...(expression.match(token) ?? [])].flatMap((text, at, all) => {
    const [owner = "", access = "", next] = [all[at - 2], all[at - 1], all[at + 1]];
    const isQuoted = /^["']/u.test(text);
    if (!isQuoted && (!/^[\p{L}_$]/u.test(text) || next === "(")) return [];
    const name = isQuoted ? text.slice(1, -1).replaceAll(/\\(.)/gsu, "$1") : text;
    if (!isQuoted && access !== ".") return keywords.has(name) ? [] : `note.${name}`;
    if (!/^[.[(]$/u.test(access) || (owner === "this" && name === "file")) return [];
    return owner === "formula" ? `formula.${name}` : holders.has(owner) ? `note.${name}` : [];
  });
