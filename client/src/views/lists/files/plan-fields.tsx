/** The preview of a list's columns, in which the user confirms or changes their types. */
import { useId, useMemo } from "react";
import { t } from "../../../language/t.ts";
import type { Roster } from "../../../model/chat/roster.ts";
import type { Cells } from "../../../model/lists/files/csv.ts";
import type { ColumnPlan } from "../../../model/lists/files/guess-column.ts";
import {
  type ExtraRows,
  guessPlan,
  hasSerialDates,
  headerIn,
  labelsOf,
  type ListPlan,
  misfitCount,
  rowsOf,
  valuesOf,
} from "../../../model/lists/files/sheet.ts";
import { parseSerialDate } from "../../../model/lists/formats.ts";
import { Switch } from "../../../ui/field.tsx";
import { useRoster } from "../../common/use-roster.ts";
import { typeLabels } from "../labels.ts";
import "./plan-fields.css";

interface PlanFieldsProps {
  readonly cells: Cells;
  readonly plan: ListPlan;
  readonly onChange: (plan: ListPlan) => void;
}

/** Use it in a form, which the browser does not submit while a format is undecided. */
export function PlanFields({ cells, plan, onChange }: PlanFieldsProps) {
  const roster = useRoster();
  const { header, units, totals } = plan;
  const rows = useMemo(
    () => rowsOf(cells, { header, units, totals }),
    [cells, header, units, totals],
  );
  const setExtra = (extra: ExtraRows): void =>
    onChange(guessPlan(cells, header, roster, { units, totals, ...extra }));
  const labels = labelsOf(cells, plan);
  return (
    <>
      <Switch
        isOn={header !== undefined}
        onChange={(isOn) =>
          onChange(
            guessPlan(cells, isOn ? headerIn(cells) : undefined, roster, {
              units: units && isOn,
              totals,
            }),
          )
        }
      >
        {t("The first row has the column names")}
      </Switch>
      {units !== undefined && header !== undefined && (
        <Switch isOn={units} onChange={(isOn) => setExtra({ units: isOn })}>
          {t("Keep the row of units as text below the list")}
        </Switch>
      )}
      {totals !== undefined && (
        <Switch isOn={totals} onChange={(isOn) => setExtra({ totals: isOn })}>
          {t("Keep the row of totals as text below the list")}
        </Switch>
      )}
      <span className="field-hint">
        {t("{count, plural, one {# row} other {# rows}}", { count: rows.length })}
      </span>
      {plan.columns.map((column, at) => (
        <ColumnField
          key={at}
          label={labels[at] || t("Column {number, number}", { number: at + 1 })}
          rows={rows}
          index={at}
          roster={roster}
          column={at === plan.title ? "title" : column}
          onChange={(chosen) =>
            onChange(
              chosen === "title"
                ? { ...plan, title: at }
                : { ...plan, columns: plan.columns.with(at, chosen) },
            )
          }
        />
      ))}
    </>
  );
}

type Role = ColumnPlan | "title";

const roles: readonly (readonly [Role, string])[] = [
  ["title", t("Title")],
  [{ type: "text" }, typeLabels.text],
  [{ type: "number" }, `${typeLabels.number} (1,234.50)`],
  [{ type: "number", format: "comma" }, `${typeLabels.number} (1.234,50)`],
  [{ type: "date" }, `${typeLabels.date} (2027-12-31)`],
  [{ type: "date", format: "dmy" }, `${typeLabels.date} (31/12/2027)`],
  [{ type: "date", format: "mdy" }, `${typeLabels.date} (12/31/2027)`],
  [{ type: "checkbox" }, typeLabels.checkbox],
  [{ type: "choice" }, typeLabels.choice],
  [{ type: "choices" }, typeLabels.choices],
  [{ type: "member" }, typeLabels.member],
  [{ type: "link" }, typeLabels.link],
];

function keyOf(role: Role): string {
  if (role === "title") return role;
  if (role.ambiguous !== undefined) return "";
  return role.format === undefined || role.format === "point" ? role.type : role.format;
}

interface ColumnFieldProps {
  readonly label: string;
  readonly rows: Cells;
  readonly index: number;
  readonly roster: Roster;
  readonly column: Role;
  readonly onChange: (role: Role) => void;
}

function ColumnField({ label, rows, index, roster, column, onChange }: ColumnFieldProps) {
  const id = useId();
  const values = useMemo(() => valuesOf(rows, index).filter((text) => text.trim()), [rows, index]);
  const remark = useMemo(() => remarkOn(column, values, roster), [column, values, roster]);
  const key = keyOf(column);
  return (
    <div className="plan-column">
      <div className="plan-column-words">
        <label className="field-label" htmlFor={id}>
          <bdi>{label}</bdi>
        </label>
        <span className="field-hint plan-column-values">
          {values.slice(0, 3).map((value, at) => (
            <bdi key={at}>{value.slice(0, 60)}</bdi>
          ))}
        </span>
      </div>
      <select
        id={id}
        className="input select"
        required
        // Choosing another column as the title frees this one.
        disabled={column === "title"}
        aria-describedby={remark && `${id}remark`}
        value={key}
        onChange={({ target }) => {
          const [role] = roles.find(([each]) => keyOf(each) === target.value) ?? [];
          if (role !== undefined) onChange(role);
        }}
      >
        {key === "" && <option value="">{t("Choose a format")}</option>}
        {roles.map(([role, name]) => (
          <option key={keyOf(role)} value={keyOf(role)}>
            {name}
          </option>
        ))}
      </select>
      {remark && (
        <span id={`${id}remark`} className={key === "" ? "field-problem" : "field-hint"}>
          {remark}
        </span>
      )}
    </div>
  );
}

function remarkOn(column: Role, values: readonly string[], roster: Roster): string | undefined {
  if (column === "title") return undefined;
  if (column.ambiguous !== undefined)
    return column.type === "date"
      ? t("What comes first in the date {date}?", { date: column.ambiguous })
      : t("Which is the decimal sign in {number}?", { number: column.ambiguous });
  const [number = ""] = values;
  const date = parseSerialDate(number);
  if (date !== undefined && ["number", "date"].includes(column.type) && hasSerialDates(values))
    return t(
      "A spreadsheet may have saved {date} as {number}. The type Date converts such numbers.",
      { date, number },
    );
  const count = misfitCount(values, column, roster);
  if (count === 0) return undefined;
  return t(
    "{count, plural, one {# value does not fit. It is} other {# values do not fit. They are}} kept and marked.",
    { count },
  );
}
