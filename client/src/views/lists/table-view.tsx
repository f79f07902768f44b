/** The table layout: a grid with fixed headings and totals around virtualised rows. */
/* oxlint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions */
import { type MouseEvent, type ReactNode, useMemo, useRef, useState } from "react";
import { Maximize2, Plus } from "lucide-react";
import { Virtualizer, type VirtualizerHandle } from "virtua";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { type Column, type ColumnType, type Row, titleColumn } from "../../model/lists/list.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { IconButton } from "../../ui/button.tsx";
import { AddRow } from "./add-row.tsx";
import { CellContent } from "./cell-content.tsx";
import { CellEditor } from "./cell-editor.tsx";
import { ColumnHeading, ResizeHandle } from "./column-heading.tsx";
import { GroupHeading, RowLink, RowMenu } from "./row-parts.tsx";
import { useCells, useView } from "./list-context.ts";
import { type Line, linesOf } from "./table-lines.ts";
import { TotalMenu, TotalValue } from "./totals.tsx";
import { useReveal } from "./use-reveal.ts";
import { type TableCursor, useTableCursor } from "./use-table-cursor.ts";
import "./table-view.css";

/** The height of every line, as in table-view.css. */
const linePx = 36;
const leastPxByType: Partial<Record<ColumnType, number>> = {
  text: 160,
  number: 112,
  checkbox: 88,
  date: 120,
};

function trackOf({ id, type }: Column, widthPx: number | undefined): string {
  if (widthPx !== undefined) return `${widthPx}px`;
  const leastPx = id === titleColumn ? 200 : (leastPxByType[type] ?? 136);
  return `minmax(${leastPx}px, ${leastPx}fr)`;
}

export function TableView(): ReactNode {
  const { shown } = useView();
  const { readOnly } = useCells();
  const { rows, groups, columns, view } = shown;
  const lines = useMemo(() => linesOf({ rows, groups }), [rows, groups]);
  const body = useMemo(() => lines.slice(1, -1), [lines]);
  const grid = useRef<HTMLDivElement>(null);
  const cursor = useTableCursor(grid, lines);
  const [resized, setResized] = useState<Readonly<Record<string, number>>>();
  const tracks = columns.map((each) => trackOf(each, resized?.[each.id] ?? view.widths[each.id]));
  const draw = (line: Line, index: number): React.ReactElement => (
    <TableLine key={line.key} line={line} index={index} cursor={cursor} onResize={setResized} />
  );
  const drawAt = (index: number): ReactNode => lines[index] && draw(lines[index], index);
  const [added, setAdded] = useState<DocumentId>();
  const virtualizer = useRef<VirtualizerHandle>(null);
  // The offset keeps the row clear of the totals.
  useReveal(virtualizer, body, added, linePx);
  return (
    <>
      <div
        ref={grid}
        className="base-grid"
        role="grid"
        tabIndex={0}
        aria-label={view.name}
        aria-rowcount={lines.length}
        aria-readonly={readOnly}
        aria-activedescendant={cursor.id}
        style={{ "--tracks": tracks.join(" ") } as React.CSSProperties}
        onKeyDown={cursor.onKeyDown}
      >
        <div className="base-lines">
          {drawAt(0)}
          <Virtualizer
            ref={virtualizer}
            data={body}
            scrollRef={grid}
            itemSize={linePx}
            startMargin={linePx}
            keepMounted={body[cursor.line - 1] ? [cursor.line - 1] : []}
          >
            {(line, at) => draw(line, at + 1)}
          </Virtualizer>
          {drawAt(lines.length - 1)}
        </div>
      </div>
      <AddRow onAdded={setAdded} />
    </>
  );
}

interface TableLineProps {
  readonly line: Line;
  readonly index: number;
  readonly cursor: TableCursor;
  readonly onResize: (widths: Readonly<Record<string, number>> | undefined) => void;
}

function TableLine({ line, index, cursor, onResize }: TableLineProps): ReactNode {
  const { readOnly } = useCells();
  const { shown, showDialog } = useView();
  const contentOf = (column: Column, at: number): ReactNode => {
    switch (line.kind) {
      case "head":
        return (
          <>
            <ColumnHeading column={column} excludeFromTabOrder />
            <ResizeHandle column={column} onResize={onResize} />
          </>
        );
      case "group":
        if (at === 0) return <GroupHeading group={line.group} />;
        return <TotalValue total={line.group.totals.get(column.id)} />;
      case "row":
        return <RowCell row={line.row} column={column} />;
      case "totals":
        return <TotalMenu column={column} excludeFromTabOrder />;
    }
  };
  const cell = { line, index, cursor };
  return (
    <div className="base-line" role="row" aria-rowindex={index + 1} data-kind={line.kind}>
      {shown.columns.map((column, at) => (
        <TableCell key={column.id} {...cell} at={at} column={column}>
          {contentOf(column, at)}
        </TableCell>
      ))}
      <TableCell {...cell} at={shown.columns.length}>
        {line.kind === "row" && <RowMenu row={line.row} excludeFromTabOrder />}
        {line.kind === "head" && !readOnly && (
          <IconButton
            label={t("Add column")}
            excludeFromTabOrder
            onPress={() => showDialog({ kind: "column" })}
          >
            <Plus aria-hidden />
          </IconButton>
        )}
      </TableCell>
    </div>
  );
}

interface TableCellProps extends Omit<TableLineProps, "onResize"> {
  readonly at: number;
  /** Undefined for the cell that ends a line. */
  readonly column?: Column;
  readonly children: ReactNode;
}

function TableCell({ line, index, cursor, at, column, children }: TableCellProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const isSelected = cursor.line === index && cursor.column === at;
  const edit = isSelected ? cursor.edit : undefined;
  const onClick = ({ target, currentTarget }: MouseEvent): void => {
    // React also passes on the clicks of popovers.
    if (edit || !(target instanceof Element) || !currentTarget.contains(target)) return;
    const position = { line: index, column: at };
    const edits = target.closest(".base-check") || (isSelected && !target.closest("a, button"));
    if (edits) cursor.beginEdit(position);
    else cursor.select(position);
  };
  return (
    <div
      ref={element}
      id={isSelected ? cursor.id : undefined}
      className="base-cell"
      role={line.kind === "head" && column ? "columnheader" : "gridcell"}
      aria-selected={isSelected}
      data-type={column?.type ?? "menu"}
      onClick={onClick}
    >
      {children}
      {edit && column && line.kind === "row" && (
        <CellEditor
          row={line.row}
          column={column}
          typed={edit.typed}
          anchor={element}
          onEnd={cursor.endEdit}
        />
      )}
    </div>
  );
}

function RowCell({ row, column }: { readonly row: Row; readonly column: Column }): ReactNode {
  if (column.id !== titleColumn)
    return <CellContent row={row} column={column} excludeFromTabOrder />;
  const name = shownTitle(row.title);
  return (
    <>
      {row.conflicts.has(titleColumn) ? (
        <CellContent row={row} column={column} />
      ) : (
        <bdi className="base-text base-name">{name}</bdi>
      )}
      <RowLink
        row={row}
        className="base-open"
        aria-label={t("Open {name}", { name })}
        tabIndex={-1}
      >
        <Maximize2 aria-hidden />
      </RowLink>
    </>
  );
}
