/** What every layout shows: a row's link and menu, and a group's heading. */
import type { ComponentProps, ReactNode } from "react";
import { Maximize2, MoreHorizontal, Trash2 } from "lucide-react";
import { formatNumber } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import type { Group, Row } from "../../model/lists/list.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { pathOf } from "../../model/places/place.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Menu, type MenuEntry } from "../../ui/menu.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { groupLabel } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";

export function RowLink({
  row,
  children,
  ...link
}: ComponentProps<"a"> & { readonly row: Row }): ReactNode {
  const href = `#${pathOf({ kind: "note", space: useSpace().tag, note: row.id })}`;
  return (
    <a {...link} href={href} draggable={false}>
      {children}
    </a>
  );
}

interface RowMenuProps {
  readonly row: Row;
  readonly moves?: readonly MenuEntry[] | undefined;
  readonly excludeFromTabOrder?: boolean;
}

export function RowMenu({ row, moves = [], excludeFromTabOrder }: RowMenuProps): ReactNode {
  const { tag } = useSpace();
  const { go } = useAppNavigation();
  const { notes, readOnly } = useCells();
  const name = shownTitle(row.title);
  const label = t("Options for {name}", { name });
  const open: MenuEntry = {
    id: "open",
    label: t("Open"),
    icon: <Maximize2 aria-hidden />,
    onAction: () => go({ kind: "note", space: tag, note: row.id }),
  };
  const trash: MenuEntry = {
    id: "trash",
    label: t("Move to trash"),
    icon: <Trash2 aria-hidden />,
    isDangerous: true,
    onAction: () => notes.trash(row.id),
  };
  return (
    <Menu
      label={label}
      placement="bottom end"
      groups={readOnly ? [[open]] : [[open], moves, [trash]]}
    >
      <BareButton
        className="icon-button"
        aria-label={label}
        excludeFromTabOrder={excludeFromTabOrder}
      >
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Menu>
  );
}

export function GroupHeading({ group }: { readonly group: Group }): ReactNode {
  const { definition, view } = useView().shown;
  const column = definition.columns.find(({ id }) => id === view.groupBy?.column);
  return (
    <span className="base-group">
      <bdi className="base-text">{groupLabel(group, column)}</bdi>{" "}
      <span className="row-detail">{formatNumber(group.rows.length)}</span>
    </span>
  );
}
