import { expect, it } from "vitest";
import { type Content, plainText } from "../content/content.ts";
import { listFilter } from "./base-block.ts";
import { columnsUsedBy } from "./column-references.ts";
import { hideColumns, restoreColumns } from "./hidden-columns.ts";
import { listContent } from "./list-content.ts";

const yamlOf = (content: Content): string => plainText(content.slice(0, 1));
/** The lines that start with `!` concern the removed column. */
const marked = `filters:
  and:
    - ${listFilter}
!    - Pay > 1
formulas:
  Twice: Job + Job
!  Year: formula.Month * 12
!  Month: note["Pay"] * 4
properties:
  note.Job:
    type: text
!  note.Pay:
!    type: text
!    removed: true
views:
  - id: table
    filters:
      and:
        - Job != "Pay"
!        - or:
!            - note.Pay.isEmpty()
    order:
      - note.Job
!      - Pay
!      - formula.Year
!    sort:
!      - property: note.Pay
!    groupBy:
!      property: note.Pay
!    dateProperty: note.Pay
!    summaries:
!      note.Pay: Sum
    columnSize:
!      note.Pay: 90
      note.Job: 80`;
const whole = marked.replaceAll(/^!/gmu, "");
const shown = marked.replaceAll(/\n!.*/gu, "");

it("hides a removed column with every setting, filter and formula that uses it", () => {
  expect(yamlOf(hideColumns(listContent(whole)))).toBe(shown);
});

it.each([
  ["is unchanged", "", ""],
  ["changes the setting before it", "note.Job:\n    type: text", "note.Job:\n    type: number"],
  ["changes the setting after it", "note.Job: 80", "note.Job: 200"],
  ["adds a column", "properties:", "properties:\n  note.Age:\n    type: number"],
])("restores a hidden column in a copy that %s", (_, before, after) => {
  const edited = listContent(shown.replace(before, after));
  expect(yamlOf(restoreColumns(edited, listContent(whole)))).toBe(whole.replace(before, after));
});

it.each([
  [listFilter, []],
  [String.raw`Pay.isEmpty() && note["a \"b"] == "Job"`, ["note.Pay", 'note.a "b']],
  ["if(file.hasProperty('Pay'), formula.Year, this.Job)", ["note.Pay", "formula.Year", "note.Job"]],
  ['list(Größe).contains("Pay") ||| (', ["note.Größe"]],
])("finds the columns that %s uses", (expression, columns) => {
  expect(columnsUsedBy(expression)).toEqual(columns);
});
