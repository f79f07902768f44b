/** Reads a stored value as its column's type, and turns typed text into a value to store. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Roster } from "../chat/roster.ts";
import { isLinkAddress } from "../note/link-address.ts";
import { isMentionAddress, mentionAddress } from "../note/mention-address.ts";
import { parseCheckbox, parseDate, parseNumber } from "./formats.ts";
import {
  type Cell,
  type CellItem,
  type CellValue,
  type Column,
  type ColumnId,
  type ColumnType,
  type Row,
  titleColumn,
} from "./list.ts";

type Typed = Pick<Column, "type" | "format" | "choices">;

export const valueIn = (row: Row, column: ColumnId): CellValue =>
  column === titleColumn ? row.title : (row.cells.get(column) ?? "");

export const itemsOf = (value: CellValue): readonly string[] =>
  typeof value === "string" ? (value === "" ? [] : [value]) : value.filter((item) => item !== "");

export const cellOf = (row: Row, column: Column, roster: Roster): Cell =>
  readCell(valueIn(row, column.id), column, roster, row.targets);

/** The name in `[[name]]`, `[[name#heading]]` or `[[name|label]]`. */
export const linkedName = (text: string): string | undefined =>
  /^\[\[([^[\]\n|#]+)(?:[#|][^[\]\n]*)?\]\]$/u.exec(text)?.[1];

function textOfItems(items: readonly CellItem[], { type }: Typed): string {
  if (type !== "choices" && items.length < 2) return items[0]?.text ?? "";
  return joinItems(items.map(({ text }) => text));
}

/** The `text` of a cell, without the cost of reading its number or date. */
export const cellText = (row: Row, column: Column, roster: Roster): string =>
  textOfItems(
    itemsOf(valueIn(row, column.id)).map((item) => readItem(item, column, roster, undefined)),
    column,
  );

export function readCell(
  value: CellValue,
  column: Typed,
  roster: Roster,
  targets?: Row["targets"],
): Cell {
  const { type, format } = column;
  const items = itemsOf(value).map((item) => readItem(item, column, roster, targets));
  const text = textOfItems(items, column);
  const fits = (isValid: boolean): boolean => isValid || items.length === 0;
  const isChoice = (item: CellItem): boolean =>
    column.choices.some((choice) => choice.value === item.value);
  switch (type) {
    case "text":
      return { value, text, items, fits: true };
    case "number": {
      const number = items.length === 1 ? parseNumber(text, format) : undefined;
      return {
        value,
        text,
        items,
        fits: fits(number !== undefined),
        ...(number !== undefined && { number }),
      };
    }
    case "date": {
      const date = items.length === 1 ? parseDate(text, format) : undefined;
      return {
        value,
        text,
        items,
        fits: fits(date !== undefined),
        ...(date !== undefined && { date }),
      };
    }
    case "checkbox": {
      const isChecked = parseCheckbox(text);
      return {
        value,
        text,
        items,
        fits: isChecked !== undefined,
        ...(isChecked !== undefined && { isChecked }),
      };
    }
    case "choice":
      return { value, text, items, fits: items.length <= 1 && items.every(isChoice) };
    case "choices":
      return { value, text, items, fits: items.every(isChoice) };
    case "member":
      return { value, text, items, fits: items.every(({ member }) => member !== undefined) };
    case "link":
      return { value, text, items, fits: items.every(({ href, noteTitle }) => href ?? noteTitle) };
  }
}

function readItem(value: string, column: Typed, roster: Roster, targets: Row["targets"]): CellItem {
  // A column that was retyped still shows its members and choices by name.
  if (column.type === "member" || isMentionAddress(value)) return memberItem(value, roster);
  const text = column.choices.find((choice) => choice.value === value)?.label ?? value;
  if (column.type !== "link") return { value, text };
  const noteTitle = linkedName(value);
  const note = noteTitle === undefined ? undefined : targets?.get(noteTitle);
  if (noteTitle !== undefined) return { value, text, noteTitle, ...(note && { note }) };
  const href = addressIn(value);
  return { value, text, ...(href && { href }) };
}

function addressIn(text: string): string | undefined {
  const isMail = /^[^\s@:/]+@[^\s@:/]+$/u.test(text);
  const address = text.startsWith("www.") ? `https://${text}` : isMail ? `mailto:${text}` : text;
  return isLinkAddress(address) ? address : undefined;
}

/** A plain name, as files and scripts write it, means the one member who has it. */
function memberItem(value: string, roster: Roster): CellItem {
  if (isMentionAddress(value)) {
    const [, id = "", ...name] = value.split(":");
    const member = roster.get(id);
    return member
      ? { value, text: member.label, member: member.id }
      : { value, text: name.join(":") };
  }
  const [member, namesake] = roster.called(value.replace(/^@/u, ""));
  return member && !namesake
    ? { value, text: member.label, member: member.id }
    : { value, text: value };
}

/** The value that keeps referring to a member after a rename. */
export const memberValue = ({
  id,
  name,
}: {
  readonly id: MemberId;
  readonly name: string;
}): string => mentionAddress({ member: id, name });

/** Items are quoted as in CSV if they contain a comma. */
const joinItems = (texts: readonly string[]): string =>
  texts.map((text) => (/,|^"/u.test(text) ? `"${text.replaceAll('"', '""')}"` : text)).join(", ");

export const splitItems = (text: string): string[] =>
  Array.from(text.matchAll(/"((?:[^"]|"")*)"(?= *(?:,|$))|[^,\s][^,]*/gu), ([plain, quoted]) =>
    quoted === undefined ? plain.trim() : quoted.replaceAll('""', '"'),
  );

/** Text that does not fit the column is returned unchanged. */
export function valueFromText(text: string, column: Typed, roster: Roster): CellValue {
  const choiceOf = (label: string): string =>
    column.choices.find((choice) => choice.label === label)?.value ?? label;
  const memberOf = (name: string): string | undefined => {
    const member = roster.get(memberItem(name, roster).member ?? "");
    return member && memberValue(member);
  };
  if (column.type === "choice") return choiceOf(text);
  if (column.type === "choices") return text === "" ? "" : splitItems(text).map(choiceOf);
  if (column.type !== "member") return text;
  const members = splitItems(text).map(memberOf);
  const isKnown = members.length > 1 && members.every((member) => member !== undefined);
  return memberOf(text.trim()) ?? (isKnown ? members : text);
}

/** The type of a value that no column describes. Only spellings that have one meaning count. */
export function typeOfText(text: string): ColumnType {
  if (text === "true" || text === "false") return "checkbox";
  if (/^-?(?:0|[1-9]\d{0,14})(?:\.\d+)?$/u.test(text)) return "number";
  if (/^\d{4}-\d\d-\d\d/u.test(text) && parseDate(text) !== undefined) return "date";
  return linkedName(text) !== undefined || /^https?:\/\/\S+$/u.test(text) ? "link" : "text";
}

/** Gives an untyped column the type that all its values have. */
export function withInferredType(column: Column, rows: readonly Row[]): Column {
  const values = rows.flatMap(({ cells }) => {
    const value = cells.get(column.id) ?? "";
    return value.length > 0 ? [value] : [];
  });
  const items = [...new Set(values.flat())];
  const types = new Set(items.map(typeOfText));
  const [type = "text"] = types.size === 1 ? types : [];
  if (type === "link" || values.every((value) => typeof value === "string"))
    return { ...column, type };
  return { ...column, type: "choices", choices: items.map((value) => ({ value, label: value })) };
}
