/** The line above a view: its tabs, search, filters and order. */
import type { ReactNode } from "react";
import { CalendarDays, Columns2, Plus, Table } from "lucide-react";
import { formatNumber } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { draftOf } from "./filter-draft.ts";
import { layoutLabels } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";

const icons = {
  table: <Table aria-hidden />,
  board: <Columns2 aria-hidden />,
  calendar: <CalendarDays aria-hidden />,
} as const;

interface ListToolbarProps {
  readonly search: string;
  readonly onSearch: (search: string) => void;
  /** The view's menu. */
  readonly children: ReactNode;
}

export function ListToolbar({ search, onSearch, children }: ListToolbarProps): ReactNode {
  const { shown, chooseView, showDialog } = useView();
  const { readOnly } = useCells();
  const { view, definition } = shown;
  const setting = (kind: "filter" | "sort", label: string, count: number): ReactNode => (
    <BareButton className="base-tab" aria-haspopup="dialog" onPress={() => showDialog({ kind })}>
      {label} {count > 0 && <span className="base-count">{formatNumber(count)}</span>}
    </BareButton>
  );
  return (
    <div className="base-toolbar">
      <div className="base-tabs">
        {definition.views.map(({ id, name, layout }) => (
          <BareButton
            key={id}
            className="base-tab"
            aria-pressed={id === view.id}
            onPress={() => chooseView(id)}
          >
            {icons[layout]}
            <bdi className="base-text">{name || layoutLabels[layout]}</bdi>
          </BareButton>
        ))}
        {!readOnly && (
          <IconButton label={t("New view")} onPress={() => showDialog({ kind: "view" })}>
            <Plus aria-hidden />
          </IconButton>
        )}
      </div>
      <div className="base-tools">
        <input
          className="input"
          type="search"
          dir="auto"
          aria-label={t("Search rows")}
          placeholder={t("Search rows")}
          value={search}
          onChange={({ target }) => onSearch(target.value)}
        />
        {setting("filter", t("Filter"), draftOf(view.filters, definition.columns).lines.length)}
        {setting("sort", t("Sort"), view.sort.length)}
        {children}
      </div>
    </div>
  );
}
