/** The menu of a view. */
import type { ReactNode } from "react";
import { Columns2, Download, MoreHorizontal, Settings, Trash2, X } from "lucide-react";
import { t } from "../../language/t.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Menu, type MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useSpace } from "../common/app-context.ts";
import { useCells, useView } from "./list-context.ts";
import { exportView } from "./files/export-view.ts";

/** @param onRemove takes an embedded view out of its note. */
export function ListMenu({ onRemove }: { readonly onRemove: (() => void) | undefined }): ReactNode {
  const { shown, showDialog } = useView();
  const { actions, source, readOnly } = useCells();
  const { view, definition } = shown;
  const deleteView = async (): Promise<void> => {
    if (!(await actions.change(source, { kind: "remove view", view: view.id }))) return;
    showNotice(t("“{name}” was removed.", { name: view.name }), {
      label: t("Undo"),
      run: () => void actions.change(source, { kind: "restore view", view: view.id }),
    });
  };
  const space = useSpace();
  const saveCsv = (): void => {
    const title = space.catalog.tree.get().get(shown.source.note)?.title ?? "";
    exportView(shown, title);
  };
  const download: MenuEntry = {
    id: "csv",
    label: t("Export as CSV"),
    icon: <Download aria-hidden />,
    onAction: saveCsv,
  };
  const settings: MenuEntry[] = [];
  const removals: MenuEntry[] = [];
  if (!readOnly) {
    settings.push(
      {
        id: "settings",
        label: t("View settings"),
        icon: <Settings aria-hidden />,
        onAction: () => showDialog({ kind: "view", view }),
      },
      {
        id: "columns",
        label: t("Columns"),
        icon: <Columns2 aria-hidden />,
        onAction: () => showDialog({ kind: "columns" }),
      },
    );
  }
  if (onRemove !== undefined)
    removals.push({
      id: "remove",
      label: t("Remove from this note"),
      icon: <X aria-hidden />,
      onAction: onRemove,
    });
  if (!readOnly && definition.views.length > 1) {
    removals.push({
      id: "delete",
      label: t("Delete view"),
      icon: <Trash2 aria-hidden />,
      isDangerous: true,
      onAction: () => void deleteView(),
    });
  }
  const groups = [settings, [download], removals].filter(({ length }) => length > 0);
  return (
    <Menu label={t("View options")} placement="bottom end" groups={groups}>
      <BareButton className="icon-button" aria-label={t("View options")}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Menu>
  );
}
