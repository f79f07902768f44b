/** Shows and hides a view's columns, and offers their menus where there are no table headings. */
import type { ReactNode } from "react";
import { Plus } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { titleColumn } from "../../model/lists/list.ts";
import { hasGuests } from "../../runtime/audiences/api.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { ColumnHeading } from "./column-heading.tsx";
import { columnLabel } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";
import { TotalMenu } from "./totals.tsx";

function SharedRowsHint({ list }: { readonly list: DocumentId | undefined }): ReactNode {
  const { catalog, guestLinks } = useSpace();
  const [tree, links] = [useObservable(catalog.tree), useObservable(guestLinks)];
  const rows = list === undefined ? [] : tree.childrenOf(list);
  if (!rows.some(({ id, published }) => published !== undefined || hasGuests(links, id)))
    return null;
  return (
    <p className="field-hint">
      {t(
        "Restoring a column also shares its values in the rows that are published or have guest links.",
      )}
    </p>
  );
}

export function ColumnsDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { shown, setView, showDialog } = useView();
  const { actions, source } = useCells();
  const visible = shown.columns.map(({ id }) => id);
  const hidden = shown.definition.columns.filter(({ id }) => !visible.includes(id));
  const toggle = (id: string): void =>
    setView({
      columns: visible.includes(id) ? visible.filter((each) => each !== id) : [...visible, id],
    });
  return (
    <Dialog title={t("Columns")} onClose={onClose}>
      <div className="dialog-content">
        <ul>
          {[...shown.columns, ...hidden].map((column) => (
            <li key={column.id} className="base-column-line">
              <input
                type="checkbox"
                aria-label={t("Show {name}", { name: columnLabel(column) })}
                checked={visible.includes(column.id)}
                disabled={column.id === titleColumn && visible.includes(column.id)}
                onChange={() => toggle(column.id)}
              />
              <ColumnHeading column={column} />
              <TotalMenu column={column} />
            </li>
          ))}
          {shown.definition.removed.map((column) => (
            <li key={column.id} className="base-column-line">
              <del className="base-text" dir="auto">
                {columnLabel(column)}
              </del>
              <Button
                size="small"
                label={t("Restore {name}", { name: columnLabel(column) })}
                onPress={() =>
                  void actions.change(source, { kind: "restore column", column: column.id })
                }
              >
                {t("Restore")}
              </Button>
            </li>
          ))}
        </ul>
        {shown.definition.removed.length > 0 && <SharedRowsHint list={shown.list} />}
        <div className="dialog-actions">
          <Button icon={<Plus aria-hidden />} onPress={() => showDialog({ kind: "column" })}>
            {t("Add column")}
          </Button>
          <Button look="primary" onPress={onClose}>
            {t("Done")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
