/** The board layout: a lane of cards for each value of one column. */
/* oxlint-disable jsx-a11y/prefer-tag-over-role */
import { type ReactNode, useRef, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { type Group, type Row, titleColumn } from "../../model/lists/list.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { announce } from "../../ui/announce.tsx";
import { Button } from "../../ui/button.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { AddRow } from "./add-row.tsx";
import { CardList, type CardMoves } from "./cards.tsx";
import { mayEdit } from "./cell-editor.tsx";
import { dragCard } from "./drag-card.ts";
import { groupLabel } from "./labels.ts";
import { useCells, useView } from "./list-context.ts";
import { GroupHeading } from "./row-parts.tsx";
import { Totals } from "./totals.tsx";

/** A board that is grouped by text can have a lane for every row. */
const lanesAtOnce = 20;

export function BoardView(): ReactNode {
  const cells = useCells();
  const { view, definition, groups } = useView().shown;
  const [countMax, setCountMax] = useState(lanesAtOnce);
  const [revealed, setRevealed] = useState<DocumentId>();
  const board = useRef<HTMLDivElement>(null);
  const column = definition.columns.find(({ id }) => id === view.groupBy?.column);
  if (groups === undefined || column === undefined)
    return <p className="base-note">{t("Choose a column to group by in the view’s settings.")}</p>;
  const lanes = groups.slice(0, countMax);
  const mayMove = mayEdit(cells, column) && column.id !== titleColumn;

  const move = async (row: Row, from: Group, to: Group | undefined): Promise<void> => {
    if (to === undefined || to === from) return;
    if (!(await cells.actions.setCells([{ row: row.id, cells: { [column.id]: to.value } }])))
      return;
    setRevealed(row.id);
    announce(
      t("“{name}” is now in {lane}.", {
        name: shownTitle(row.title),
        lane: groupLabel(to, column),
      }),
    );
  };
  const moveAndFocus = async (row: Row, from: Group, to: Group): Promise<void> => {
    await move(row, from, to);
    focusWhenFree(
      () => board.current?.querySelector(`[data-row="${row.id}"] .icon-button`) ?? null,
    );
  };
  const movesFrom = (from: Group): CardMoves => ({
    entriesFor: (row) =>
      lanes
        .filter((to) => to !== from)
        .map((to) => ({
          id: JSON.stringify(to.value),
          label: t("Move to {lane}", { lane: groupLabel(to, column) }),
          onAction: () => void moveAndFocus(row, from, to),
        })),
    onGrab: ({ nativeEvent, currentTarget }, row) =>
      dragCard(nativeEvent, currentTarget, (lane) => void move(row, from, lanes[lane])),
  });
  return (
    <div className="base-board" ref={board}>
      {lanes.map((group, at) => (
        <div
          key={JSON.stringify(group.value)}
          className="base-lane"
          role="group"
          aria-label={groupLabel(group, column)}
          data-lane={at}
        >
          <GroupHeading group={group} />
          <Totals totals={group.totals} />
          <CardList
            label={groupLabel(group, column)}
            rows={group.rows}
            moves={mayMove ? movesFrom(group) : undefined}
            revealed={revealed}
          />
          {mayMove && <AddRow cells={{ [column.id]: group.value }} onAdded={setRevealed} />}
        </div>
      ))}
      {groups.length > lanes.length && (
        <Button look="quiet" onPress={() => setCountMax(countMax + lanesAtOnce)}>
          {t("Show more ({count})", { count: groups.length - lanes.length })}
        </Button>
      )}
    </div>
  );
}
