/** A column's total, and the menu that chooses it. */
import type { ReactNode } from "react";
import { Sigma } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Column, Total } from "../../model/lists/list.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Menu, type MenuEntry } from "../../ui/menu.tsx";
import { Shape } from "../../ui/shape.tsx";
import { Marked } from "./cell-content.tsx";
import { columnLabel, totalLabel, totalsFor, totalText } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";

export function TotalValue({ total }: { readonly total: Total | undefined }): ReactNode {
  if (total === undefined) return null;
  const { kind, skipped } = total;
  return (
    <span className="base-total">
      <bdi className="base-text">{totalLabel(kind)}</bdi>{" "}
      {skipped === 0 ? (
        <b>{totalText(total)}</b>
      ) : (
        <Marked
          icon={<Shape of="alert" />}
          label={t(
            "Without {count, plural, one {# value that does} other {# values that do}} not fit",
            { count: skipped },
          )}
        >
          {totalText(total)}
        </Marked>
      )}
    </span>
  );
}

export function TotalMenu(props: {
  readonly column: Column;
  readonly excludeFromTabOrder?: boolean;
}): ReactNode {
  const { column, excludeFromTabOrder } = props;
  const { shown, setView } = useView();
  const { readOnly } = useCells();
  const total = shown.totals.get(column.id);
  if (readOnly) return <TotalValue total={total} />;
  const { [column.id]: current, ...others } = shown.view.totals;
  const kinds = totalsFor(column.type).map((kind): MenuEntry => ({
    id: kind,
    label: totalLabel(kind),
    isCurrent: kind === current,
    onAction: () => setView({ totals: { ...others, [column.id]: kind } }),
  }));
  const none = { id: "none", label: t("No total"), onAction: () => setView({ totals: others }) };
  const label = t("Total of {name}", { name: columnLabel(column) });
  return (
    <Menu label={label} groups={current === undefined ? [kinds] : [kinds, [none]]}>
      <BareButton className="base-total-button" excludeFromTabOrder={excludeFromTabOrder}>
        <span className="visually-hidden">{label} </span>
        {total ? <TotalValue total={total} /> : <Sigma aria-hidden />}
      </BareButton>
    </Menu>
  );
}

/** The totals of a layout that has no columns to put them under. */
export function Totals({ totals }: { readonly totals: ReadonlyMap<string, Total> }): ReactNode {
  return useView().shown.definition.columns.map(
    (column) =>
      totals.has(column.id) && (
        <div key={column.id} className="base-totals">
          <bdi className="base-text">{columnLabel(column)}</bdi>{" "}
          <TotalValue total={totals.get(column.id)} />
        </div>
      ),
  );
}
