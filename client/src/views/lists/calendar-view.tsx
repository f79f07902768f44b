/** The calendar layout: a month, with the chosen day's cards below it. */
import { type ReactNode, useMemo, useState } from "react";
import { t } from "../../language/t.ts";
import { addDays } from "../../model/events/event-time.ts";
import { cellOf } from "../../model/lists/cells.ts";
import type { Row } from "../../model/lists/list.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useNow } from "../../ui/observable.ts";
import { isoDay } from "../../ui/time-text.ts";
import { fullDay } from "../events/event-text.ts";
import { type DayEntry, daysAround, MonthTable } from "../events/month-table.tsx";
import { AddRow } from "./add-row.tsx";
import { CardList } from "./cards.tsx";
import { useView } from "./list-context.ts";
import { Totals } from "./totals.tsx";
import { useRemembered } from "./use-remembered.ts";

const entryOf = ({ id, title }: Row): DayEntry => ({ key: id, title: shownTitle(title) });
const none: readonly Row[] = [];

export function CalendarView(): ReactNode {
  const { view, definition, rows, roster, source, totals } = useView().shown;
  const today = isoDay(useNow(60_000));
  const [day, setDay] = useRemembered(`day:${source.note}:${view.id}`, today);
  const [showsUndated, setShowsUndated] = useState(false);
  const column = definition.columns.find(({ id }) => id === view.dateColumn);
  const byDay = useMemo(
    () => Map.groupBy(rows, (row) => column && cellOf(row, column, roster).date?.slice(0, 10)),
    [rows, column, roster],
  );
  if (column === undefined)
    return <p className="base-note">{t("Choose a date column in the view’s settings.")}</p>;
  const { first, count } = daysAround(day.slice(0, 7));
  const days = Array.from({ length: count }, (_, at) => addDays(first, at));
  const undated = byDay.get(undefined) ?? none;
  const undatedLabel = t("Without a date ({count})", { count: undated.length });
  return (
    <>
      <MonthTable
        byDay={new Map(days.map((each) => [each, byDay.get(each) ?? none]))}
        entryOf={entryOf}
        today={today}
        chosen={day}
        onChoose={setDay}
      />
      <span className="base-group">{fullDay(day)}</span>
      <CardList key={day} label={fullDay(day)} rows={byDay.get(day) ?? none} />
      {!column.isComputed && <AddRow cells={{ [column.id]: day }} />}
      {undated.length > 0 && (
        <BareButton
          className="base-tab"
          aria-expanded={showsUndated}
          onPress={() => setShowsUndated(!showsUndated)}
        >
          {undatedLabel}
        </BareButton>
      )}
      {showsUndated && <CardList label={undatedLabel} rows={undated} />}
      <Totals totals={totals} />
    </>
  );
}
