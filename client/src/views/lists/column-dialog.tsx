/** Adds a column, or changes its name, type and choices. */
import { type ReactNode, useState } from "react";
import { ArrowUp, Plus } from "lucide-react";
import { locale, t } from "../../language/t.ts";
import { cellOf } from "../../model/lists/cells.ts";
import {
  type Column,
  type ColumnFormat,
  type ColumnType,
  columnTypes,
  titleColumn,
} from "../../model/lists/list.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Choice, type ChoiceProps, TextField } from "../../ui/field.tsx";
import { useSpace } from "../common/app-context.ts";
import { FormDialog, RemovableLine } from "./dialog-parts.tsx";
import { typeLabels } from "./labels.ts";
import { useCells, useLists, useView } from "./list-context.ts";
import {
  type ChoiceDraft,
  type ColumnDraft,
  hasChoices,
  newColumnOf,
  saveColumn,
} from "./save-column.ts";

const types = columnTypes.map((value) => ({ value, label: typeLabels[value] }));
const formats: Partial<Record<ColumnType, ChoiceProps<ColumnFormat | "">["options"]>> = {
  number: [
    { value: "", label: "1,234.50" },
    { value: "comma", label: "1.234,50" },
  ],
  date: [
    { value: "", label: "2027-12-31" },
    { value: "dmy", label: "31/12/2027" },
    { value: "mdy", label: "12/31/2027" },
  ],
};
/** A column with more different values is hardly one of choices, so it starts without any. */
const suggestedMax = 50;

export function ColumnDialog(props: {
  readonly column?: Column;
  readonly onClose: () => void;
}): ReactNode {
  const { column, onClose } = props;
  const lists = useLists(useSpace());
  const { actions, source, roster } = useCells();
  const { view } = useView().shown;
  const [draft, setDraft] = useState<ColumnDraft>(
    column ?? { label: "", type: "text", choices: [] },
  );
  const set = (next: Partial<ColumnDraft>): void => setDraft((now) => ({ ...now, ...next }));

  const suggestChoices = async (of: Column): Promise<void> => {
    const all = await lists.read(source, {
      view: view.id,
      unsaved: { filters: [], limit: undefined },
    });
    const items =
      all.kind === "shown" ? all.rows.flatMap((row) => cellOf(row, of, roster).items) : [];
    const labels = [...new Set(items.map(({ value }) => value))];
    if (labels.length <= suggestedMax) set({ choices: labels.map((label) => ({ label })) });
  };
  const chooseType = (type: ColumnType): void => {
    const usesComma = !column && type === "number" && (0.5).toLocaleString(locale).includes(",");
    set({ type, format: type === column?.type ? column.format : usesComma ? "comma" : undefined });
    if (column && hasChoices({ type }) && draft.choices.length === 0) void suggestChoices(column);
  };
  const save = async (): Promise<boolean> => {
    if (column !== undefined)
      return saveColumn(column, draft, (change) => actions.change(source, change));
    const added = newColumnOf({ ...draft, label: draft.label.trim() || typeLabels[draft.type] });
    return (
      (await actions.change(source, { kind: "add column", column: added, view: view.id })) !==
      undefined
    );
  };
  const formatOptions = formats[draft.type];
  const hasType = column?.id !== titleColumn && !column?.isComputed;
  return (
    <FormDialog title={column ? t("Edit column") : t("Add column")} onSave={save} onClose={onClose}>
      <TextField
        label={t("Name")}
        placeholder={typeLabels[draft.type]}
        maxLength={100}
        startsFocused
        value={draft.label}
        onChange={(label) => set({ label })}
      />
      {hasType && (
        <Choice
          label={t("Type", { context: "of a column" })}
          value={draft.type}
          options={types}
          onChange={chooseType}
        />
      )}
      {hasType && formatOptions && (
        <Choice
          label={t("Values are written like")}
          value={draft.format === "point" ? "" : (draft.format ?? "")}
          options={formatOptions}
          onChange={(format) => set({ format: format || undefined })}
        />
      )}
      {hasType && hasChoices(draft) && (
        <ChoiceLines choices={draft.choices} onChange={(choices) => set({ choices })} />
      )}
      {hasType && column && (
        <p className="field-hint">
          {t("Cells keep their values. Those that do not fit are marked.")}
        </p>
      )}
    </FormDialog>
  );
}

function ChoiceLines(props: {
  readonly choices: readonly ChoiceDraft[];
  readonly onChange: (choices: readonly ChoiceDraft[]) => void;
}): ReactNode {
  const { choices, onChange } = props;
  return (
    <div className="stack">
      {choices.map((choice, at) => (
        <RemovableLine key={choice.value ?? at} onRemove={() => onChange(choices.toSpliced(at, 1))}>
          <TextField
            label={t("Choice {number}", { number: at + 1 })}
            hidesLabel
            maxLength={100}
            startsFocused={choice.label === ""}
            value={choice.label}
            onChange={(label) => onChange(choices.with(at, { ...choice, label }))}
            after={
              <IconButton
                label={t("Move towards the start")}
                isDisabled={at === 0}
                onPress={() => onChange(choices.toSpliced(at, 1).toSpliced(at - 1, 0, choice))}
              >
                <ArrowUp aria-hidden />
              </IconButton>
            }
          />
        </RemovableLine>
      ))}
      <div className="button-row">
        <Button icon={<Plus aria-hidden />} onPress={() => onChange([...choices, { label: "" }])}>
          {t("Add choice")}
        </Button>
      </div>
    </div>
  );
}
