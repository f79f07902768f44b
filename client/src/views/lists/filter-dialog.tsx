/** Edits the filters of a view. They are saved together, so no member sees half of one. */
import { type ReactNode, useState } from "react";
import { Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { operatorsFor } from "../../model/lists/conditions.ts";
import type { Choice as Option, Column, Condition } from "../../model/lists/list.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/field.tsx";
import { useNow } from "../../ui/observable.ts";
import { isoDay } from "../../ui/time-text.ts";
import { columnOptions, FormDialog, RemovableLine } from "./dialog-parts.tsx";
import { draftOf, type FilterLine, filtersOf, filterText } from "./filter-draft.ts";
import { operatorLabel } from "./labels.ts";
import { useView } from "./list-context.ts";

/** Undefined if the value is typed. */
function optionsFor({ type, choices }: Column, roster: Roster): readonly Option[] | undefined {
  if (type === "member")
    return roster.offered.map((label) => ({ label, value: roster.called(label)[0]?.id ?? "" }));
  if (type !== "checkbox")
    return choices.length > 0 && type.startsWith("choice") ? choices : undefined;
  return [
    { value: "true", label: t("Checked") },
    { value: "false", label: t("Not checked") },
  ];
}

const takesValue = ({ operator }: Pick<Condition, "operator">): boolean =>
  operator !== "is empty" && operator !== "is not empty";

const firstCondition = (column: Column, roster: Roster): Condition => ({
  column: column.id,
  operator: operatorsFor(column.type)[0] ?? "is",
  value: column.type === "date" ? "today" : (optionsFor(column, roster)?.[0]?.value ?? ""),
});

export function FilterDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { shown, setView } = useView();
  const { definition, view, roster } = shown;
  const { columns } = definition;
  const newLines = (): FilterLine[] =>
    columns.slice(0, 1).map((each) => firstCondition(each, roster));
  const [draft, setDraft] = useState(() =>
    view.filters.length > 0
      ? draftOf(view.filters, columns)
      : { match: "all" as const, lines: newLines() },
  );
  const { lines, match } = draft;
  const setLines = (next: readonly FilterLine[]): void => setDraft({ match, lines: next });
  return (
    <FormDialog
      title={t("Filter")}
      action={t("Apply")}
      onSave={() => setView({ filters: filtersOf(draft, columns) })}
      onClose={onClose}
    >
      {lines.length > 1 && (
        <Choice
          label={t("Show rows that match")}
          value={match}
          options={[
            { value: "all", label: t("All conditions") },
            { value: "any", label: t("Any condition") },
          ]}
          onChange={(next) => setDraft({ match: next, lines })}
        />
      )}
      {lines.map((line, at) => (
        <RemovableLine key={at} onRemove={() => setLines(lines.toSpliced(at, 1))}>
          {"kept" in line ? (
            <code dir="ltr" translate="no">
              {filterText(line.kept)}
            </code>
          ) : (
            <ConditionFields condition={line} onChange={(next) => setLines(lines.with(at, next))} />
          )}
        </RemovableLine>
      ))}
      <div className="button-row">
        <Button icon={<Plus aria-hidden />} onPress={() => setLines([...lines, ...newLines()])}>
          {t("Add condition")}
        </Button>
      </div>
    </FormDialog>
  );
}

interface ConditionProps {
  readonly condition: Condition;
  readonly onChange: (condition: Condition) => void;
}

function ConditionFields({ condition, onChange }: ConditionProps): ReactNode {
  const { definition, roster } = useView().shown;
  const columnOf = (id: string): Column | undefined =>
    definition.columns.find((each) => each.id === id);
  const column = columnOf(condition.column);
  if (column === undefined) return null;
  const operators = [...new Set([...operatorsFor(column.type), condition.operator])];
  return (
    <>
      <Choice
        label={t("Column")}
        value={column.id}
        options={columnOptions(definition.columns)}
        onChange={(id) => onChange(firstCondition(columnOf(id) ?? column, roster))}
      />
      <Choice
        label={t("Condition")}
        value={condition.operator}
        options={operators.map((value) => ({ value, label: operatorLabel(value, column.type) }))}
        onChange={(operator) => {
          const value = takesValue(condition)
            ? condition.value
            : firstCondition(column, roster).value;
          onChange({ ...condition, operator, value: takesValue({ operator }) ? value : "" });
        }}
      />
      {takesValue(condition) && (
        <ValueField
          column={column}
          value={condition.value}
          onChange={(value) => onChange({ ...condition, value })}
        />
      )}
    </>
  );
}

function ValueField(props: {
  readonly column: Column;
  readonly value: string;
  readonly onChange: (value: string) => void;
}): ReactNode {
  const { column, value, onChange } = props;
  const { roster } = useView().shown;
  const today = isoDay(useNow(60_000));
  const options = optionsFor(column, roster);
  if (options !== undefined) {
    // The choice may have been removed, or the member may have left.
    const former = options.some((each) => each.value === value)
      ? []
      : [{ value, label: roster.get(value)?.label ?? value }];
    return (
      <Choice
        label={t("Value")}
        value={value}
        options={[...former, ...options]}
        onChange={onChange}
      />
    );
  }
  const isDate = column.type === "date";
  const isToday = isDate && value === "today";
  return (
    <>
      {isDate && (
        <Choice
          label={t("Date")}
          value={isToday ? "today" : "fixed"}
          options={[
            { value: "today", label: t("Today") },
            { value: "fixed", label: t("A fixed date") },
          ]}
          onChange={(kind) => onChange(kind === "today" ? kind : today)}
        />
      )}
      {!isToday && (
        <label className="field">
          <span className="field-label">{t("Value")}</span>
          <input
            className="input"
            dir="auto"
            required
            {...(isDate && { type: "date", max: "9999-12-31" })}
            {...(column.type === "number" && { type: "number", step: "any" })}
            value={value}
            onChange={({ target }) => onChange(target.value)}
          />
        </label>
      )}
    </>
  );
}
