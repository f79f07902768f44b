/** Rows as virtualised cards: in a board's lane, under a calendar, and instead of a phone's table. */
/* oxlint-disable jsx-a11y/prefer-tag-over-role */
import {
  type PointerEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useMemo,
  useRef,
  useState,
} from "react";
import { GripVertical } from "lucide-react";
import { Virtualizer, type VirtualizerHandle } from "virtua";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { cellOf } from "../../model/lists/cells.ts";
import { type Group, type Row, titleColumn } from "../../model/lists/list.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { AddRow } from "./add-row.tsx";
import { CellContent } from "./cell-content.tsx";
import { columnLabel } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";
import { GroupHeading, RowLink, RowMenu } from "./row-parts.tsx";
import { linesOf } from "./table-lines.ts";
import { Totals } from "./totals.tsx";
import { useRemembered } from "./use-remembered.ts";
import { useReveal } from "./use-reveal.ts";
import "./cards.css";

export interface CardMoves {
  readonly entriesFor: (row: Row) => readonly MenuEntry[];
  readonly onGrab: (event: PointerEvent<HTMLElement>, row: Row) => void;
}

interface CardListProps {
  readonly label: string;
  readonly rows: readonly Row[];
  readonly groups?: readonly Group[] | undefined;
  readonly moves?: CardMoves | undefined;
  /** A row to scroll to, which was just added or moved. */
  readonly revealed?: DocumentId | undefined;
}

export function CardList({ label, rows, groups, moves, revealed }: CardListProps): ReactNode {
  const { source, view } = useView().shown;
  const lines = useMemo(() => linesOf({ rows, groups }).slice(1, -1), [rows, groups]);
  const list = useRef<VirtualizerHandle>(null);
  const [first, setFirst] = useRemembered(`card:${source.note}:${view.id}:${label}`, 0);
  const restore = useEffectEvent(() => first > 0 && list.current?.scrollToIndex(first));
  useEffect(() => void restore(), []);
  useReveal(list, lines, revealed);
  if (lines.length === 0) return null;
  return (
    <div className="base-cards" role="list" aria-label={label}>
      <Virtualizer
        ref={list}
        data={lines}
        onScrollEnd={() => setFirst(list.current?.findItemIndex(list.current.scrollOffset) ?? 0)}
      >
        {(line) => (
          <div key={line.key} className="base-card-place" role="listitem">
            {line.kind === "row" && <Card row={line.row} moves={moves} />}
            {line.kind === "group" && <GroupHeading group={line.group} />}
            {line.kind === "group" && <Totals totals={line.group.totals} />}
          </div>
        )}
      </Virtualizer>
    </div>
  );
}

function Card({ row, moves }: Pick<CardListProps, "moves"> & { readonly row: Row }): ReactNode {
  const { roster } = useCells();
  const { columns, view } = useView().shown;
  const laneColumn = view.layout === "board" ? view.groupBy?.column : undefined;
  const filled = columns.filter(
    (column) =>
      row.conflicts.has(column.id) ||
      (column.id !== titleColumn &&
        column.id !== laneColumn &&
        cellOf(row, column, roster).text !== ""),
  );
  return (
    <div
      className="base-card"
      data-row={row.id}
      onPointerDown={(event) => moves?.onGrab(event, row)}
    >
      <div className="base-card-head">
        {moves && (
          <span className="base-grip">
            <GripVertical aria-hidden />
          </span>
        )}
        <RowLink row={row} className="base-card-title">
          <bdi>{shownTitle(row.title)}</bdi>
        </RowLink>
        <RowMenu row={row} moves={moves?.entriesFor(row)} />
      </div>
      {filled.length > 0 && (
        <dl className="base-fields">
          {filled.map((column) => (
            <div key={column.id}>
              <dt>
                <bdi>{columnLabel(column)}</bdi>
              </dt>
              <dd>
                <CellContent row={row} column={column} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </div>
  );
}

/** The table layout on a phone. */
export function CardsView(): ReactNode {
  const { view, rows, groups, totals } = useView().shown;
  const [added, setAdded] = useState<DocumentId>();
  return (
    <>
      <CardList label={view.name} rows={rows} groups={groups} revealed={added} />
      <Totals totals={totals} />
      <AddRow onAdded={setAdded} />
    </>
  );
}
