/** A column's name with its menu, and the handle that resizes it. */
import { type PointerEvent, type ReactNode, useRef } from "react";
import { ArrowDown, ArrowUp } from "lucide-react";
import { direction, t } from "../../language/t.ts";
import { type Column, titleColumn } from "../../model/lists/list.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Menu, type MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { columnLabel } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";

export function ColumnHeading(props: {
  readonly column: Column;
  readonly excludeFromTabOrder?: boolean;
}): ReactNode {
  const { column, excludeFromTabOrder } = props;
  const { shown, setView, showDialog } = useView();
  const { actions, source, readOnly } = useCells();
  const { id } = column;
  const name = columnLabel(column);
  const visible = shown.columns.map((each) => each.id);
  const [at, others] = [visible.indexOf(id), visible.filter((each) => each !== id)];
  const entry = (label: string, onAction: () => void): MenuEntry => ({
    id: label,
    label,
    onAction,
  });
  const sortBy = (isDescending: boolean) => () => setView({ sort: [{ column: id, isDescending }] });
  const moveTo = (place: number) => () => setView({ columns: others.toSpliced(place, 0, id) });
  const remove = async (): Promise<void> => {
    if (!(await actions.change(source, { kind: "remove column", column: id }))) return;
    showNotice(t("“{name}” was removed.", { name }), {
      label: t("Undo"),
      run: () => void actions.change(source, { kind: "restore column", column: id }),
    });
  };
  const sorts = [
    entry(t("Sort ascending"), sortBy(false)),
    entry(t("Sort descending"), sortBy(true)),
  ];
  const changes = [
    entry(t("Edit column"), () => showDialog({ kind: "column", column })),
    at > 0 && entry(t("Move towards the start"), moveTo(at - 1)),
    at >= 0 && at < others.length && entry(t("Move towards the end"), moveTo(at + 1)),
    at >= 0 && id !== titleColumn && entry(t("Hide column"), () => setView({ columns: others })),
    id !== titleColumn && { ...entry(t("Remove column"), () => void remove()), isDangerous: true },
  ].filter((each) => each !== false);
  const sort = shown.view.sort.find((each) => each.column === id);
  const SortIcon = sort?.isDescending ? ArrowDown : ArrowUp;
  return (
    <Menu label={name} groups={readOnly ? [sorts] : [sorts, changes]}>
      <BareButton className="base-heading" excludeFromTabOrder={excludeFromTabOrder}>
        <bdi className="base-text">{name}</bdi>
        {sort && <SortIcon aria-label={sort.isDescending ? t("Descending") : t("Ascending")} />}
      </BareButton>
    </Menu>
  );
}

const widthPxMin = 60;

export function ResizeHandle(props: {
  readonly column: Column;
  /** Reports the width during the drag, and undefined once the view has it. */
  readonly onResize: (widths: Readonly<Record<string, number>> | undefined) => void;
}): ReactNode {
  const { column, onResize } = props;
  const { shown, setView } = useView();
  const start = useRef<{ readonly x: number; readonly widthPx: number }>(undefined);
  const widthsAt = ({ clientX }: PointerEvent): Record<string, number> | undefined => {
    if (start.current === undefined || clientX === start.current.x) return undefined;
    const movedPx = (clientX - start.current.x) * (direction === "rtl" ? -1 : 1);
    return { [column.id]: Math.max(widthPxMin, Math.round(start.current.widthPx + movedPx)) };
  };
  return (
    <span
      className="base-resize"
      aria-hidden
      onPointerDown={({ currentTarget, pointerId, clientX }) => {
        currentTarget.setPointerCapture(pointerId);
        start.current = { x: clientX, widthPx: currentTarget.parentElement?.offsetWidth ?? 0 };
      }}
      onPointerMove={(event) => start.current && onResize(widthsAt(event))}
      onPointerUp={(event) => {
        const widths = widthsAt(event);
        if (widths) setView({ widths: { ...shown.view.widths, ...widths } });
      }}
      onLostPointerCapture={() => {
        start.current = undefined;
        onResize(undefined);
      }}
    />
  );
}
