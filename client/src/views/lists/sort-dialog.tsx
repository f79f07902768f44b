/** Edits the order of a view's rows, by one or several columns. */
import { type ReactNode, useState } from "react";
import { Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Sort } from "../../model/lists/list.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/field.tsx";
import { columnOptions, FormDialog, RemovableLine } from "./dialog-parts.tsx";
import { useView } from "./list-context.ts";

export function SortDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { shown, setView } = useView();
  const { columns } = shown.definition;
  const nextAfter = (sorts: readonly Sort[]): Sort[] =>
    columns
      .filter(({ id }) => !sorts.some(({ column }) => column === id))
      .slice(0, 1)
      .map(({ id }) => ({ column: id, isDescending: false }));
  const [sorts, setSorts] = useState(shown.view.sort.length > 0 ? shown.view.sort : nextAfter([]));
  return (
    <FormDialog
      title={t("Sort")}
      action={t("Apply")}
      onSave={() => setView({ sort: sorts })}
      onClose={onClose}
    >
      {sorts.map((sort, at) => (
        <RemovableLine key={at} onRemove={() => setSorts(sorts.toSpliced(at, 1))}>
          <Choice
            label={t("Column")}
            value={sort.column}
            options={columnOptions(columns)}
            onChange={(column) => setSorts(sorts.with(at, { ...sort, column }))}
          />
          <OrderChoice sort={sort} onChange={(next) => setSorts(sorts.with(at, next))} />
        </RemovableLine>
      ))}
      <div className="button-row">
        <Button
          icon={<Plus aria-hidden />}
          isDisabled={nextAfter(sorts).length === 0}
          onPress={() => setSorts([...sorts, ...nextAfter(sorts)])}
        >
          {t("Sort by another column")}
        </Button>
      </div>
    </FormDialog>
  );
}

export function OrderChoice(props: {
  readonly sort: Sort;
  readonly onChange: (sort: Sort) => void;
}): ReactNode {
  const { sort, onChange } = props;
  return (
    <Choice
      label={t("Order", { context: "of sorting" })}
      value={sort.isDescending ? "down" : "up"}
      options={[
        { value: "up", label: t("Ascending") },
        { value: "down", label: t("Descending") },
      ]}
      onChange={(order) => onChange({ ...sort, isDescending: order === "down" })}
    />
  );
}
