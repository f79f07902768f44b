/** Adds a view, or changes its name, layout and grouping. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import {
  type ColumnType,
  type Layout,
  titleColumn,
  type View,
  type ViewSettings,
} from "../../model/lists/list.ts";
import { Choice, TextField } from "../../ui/field.tsx";
import { columnOptions, FormDialog } from "./dialog-parts.tsx";
import { layoutLabels } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";
import { OrderChoice } from "./sort-dialog.tsx";

const layouts = (["table", "board", "calendar"] as const).map((value) => ({
  value,
  label: layoutLabels[value],
}));
/** A card with every column would fill its lane. */
const cardColumnsMax = 5;

export function ViewDialog(props: {
  readonly view?: View;
  readonly onClose: () => void;
}): ReactNode {
  const { view, onClose } = props;
  const { shown, chooseView } = useView();
  const { actions, source } = useCells();
  const { columns } = shown.definition;
  /** Only these are saved, so that a concurrent change to another setting survives. */
  const [changed, setChanged] = useState<Partial<ViewSettings>>({});
  const { name = "", layout = "table", groupBy, dateColumn } = { ...view, ...changed };
  const set = (next: Partial<ViewSettings>): void => setChanged({ ...changed, ...next });
  const ofType = (type: ColumnType) => columns.filter((column) => column.type === type);
  const groupable = columns.filter(({ id }) => id !== titleColumn);

  const chooseLayout = (next: Layout): void => {
    const [lanes] = [...ofType("choice"), ...ofType("member"), ...groupable];
    set({
      layout: next,
      ...(next === "board" &&
        !groupBy &&
        lanes && { groupBy: { column: lanes.id, isDescending: false } }),
      ...(next === "calendar" && !dateColumn && { dateColumn: ofType("date")[0]?.id }),
    });
  };
  const save = async (): Promise<boolean> => {
    const settings = { ...changed, name: name.trim() || layoutLabels[layout] };
    if (view !== undefined) {
      const { name: next, ...others } = settings;
      const change = next === view.name ? others : settings;
      return (
        (await actions.change(source, { kind: "change view", view: view.id, set: change })) !==
        undefined
      );
    }
    const visible = shown.view.columns.slice(0, layout === "table" ? undefined : cardColumnsMax);
    const added = await actions.change(source, {
      kind: "add view",
      view: { layout, columns: visible, ...settings },
    });
    if (added !== undefined) chooseView(added.id);
    return added !== undefined;
  };
  const none = [{ value: "", label: t("No column") }];
  return (
    <FormDialog title={view ? t("View settings") : t("New view")} onSave={save} onClose={onClose}>
      <TextField
        label={t("Name")}
        placeholder={layoutLabels[layout]}
        maxLength={100}
        startsFocused
        value={name}
        onChange={(next) => set({ name: next })}
      />
      <Choice label={t("Layout")} value={layout} options={layouts} onChange={chooseLayout} />
      {layout === "calendar" ? (
        <Choice
          label={t("Date column")}
          value={dateColumn ?? ""}
          options={[...none, ...columnOptions(ofType("date"))]}
          onChange={(id) => set({ dateColumn: id || undefined })}
        />
      ) : (
        <Choice
          label={t("Group by")}
          value={groupBy?.column ?? ""}
          options={[...none, ...columnOptions(groupable)]}
          onChange={(column) =>
            set({ groupBy: column ? { column, isDescending: false } : undefined })
          }
        />
      )}
      {layout !== "calendar" && groupBy && (
        <OrderChoice sort={groupBy} onChange={(next) => set({ groupBy: next })} />
      )}
    </FormDialog>
  );
}
