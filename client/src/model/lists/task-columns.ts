/**
 * Decides which columns hold a row's due date and mark it as done. It goes by their names in all of
 * the app's languages, so that every member gets the same result and a tick never sets a checkbox
 * such as "Paid". A column's id and a choice's value keep their first name, so renaming changes nothing.
 */
import type { Cell, Column } from "./list.ts";

// Untranslated: names that members give to columns and choices.
const doneName =
  /^(?:done|complete|completed|finished|closed|erledigt|fertig|abgeschlossen|hech[oa]|completad[oa]|terminée?|fait|completat[oa]|fatto|concluíd[oa]|feito|tamamlandı|bitti|виконано|готово|منجزة?|مكتملة?|पूरा|完了|已?完成)$/iu;
// Untranslated: names that members give to columns.
const dueName =
  /\bdue\b|deadline|fällig|frist|vencimiento|límite|échéance|scadenza|prazo|son tarih|термін|استحقاق|नियत|期限|期日|締切|截止/iu;

const namesOf = ({ id, label }: Column): string[] => [id.replace(/^note\./u, ""), label];

/** The date column that is named as a deadline, or else the first. */
export function dueColumnOf(columns: readonly Column[]): Column | undefined {
  const dates = columns.filter(({ type, isComputed }) => type === "date" && !isComputed);
  return dates.find((column) => namesOf(column).some((name) => dueName.test(name))) ?? dates[0];
}

export interface DoneMark {
  readonly column: Column;
  readonly doneValue: string;
  readonly openValue: string;
  readonly isSet: (cell: Cell) => boolean;
}

/** The checkboxes named as done, and the single choices that offer such a value. */
export const doneMarksOf = (columns: readonly Column[]): DoneMark[] =>
  columns.filter(({ isComputed }) => !isComputed).flatMap((column) => markOf(column) ?? []);

const isDoneName = (name: string): boolean => doneName.test(name.trim().replace(/ \d+$/u, ""));

function markOf(column: Column): DoneMark | undefined {
  if (column.type === "checkbox" && namesOf(column).some(isDoneName)) {
    const isSet = ({ isChecked }: Cell): boolean => isChecked === true;
    return { column, doneValue: "true", openValue: "false", isSet };
  }
  const done = column.choices
    .filter(({ value, label }) => isDoneName(value) || isDoneName(label))
    .map(({ value }) => value);
  const [doneValue] = done;
  if (column.type !== "choice" || doneValue === undefined) return undefined;
  const openValue = column.choices.find(({ value }) => !done.includes(value))?.value ?? "";
  const isSet = ({ items }: Cell): boolean => items.some(({ value }) => done.includes(value));
  return { column, doneValue, openValue, isSet };
}
