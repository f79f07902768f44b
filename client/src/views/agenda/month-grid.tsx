/** A month as a table of days, with the chosen day's list below it. */
import { type ReactNode, useMemo } from "react";
import { t } from "../../language/t.ts";
import { type DayEntry, daysAround, MonthTable } from "../events/month-table.tsx";
import { type AgendaRow, type AgendaSource, rowsByDay } from "./agenda-rows.ts";
import { DayList, titleOf } from "./day-list.tsx";

interface MonthGridProps {
  readonly sources: readonly AgendaSource[];
  readonly zone: string;
  readonly today: string;
  readonly chosen: string;
  readonly isComplete: boolean;
  readonly onChoose: (day: string) => void;
}

const entryOf = (row: AgendaRow): DayEntry => ({
  key: row.key,
  title: titleOf(row),
  isTask: row.task !== undefined,
});

export function MonthGrid({ sources, zone, isComplete, ...days }: MonthGridProps): ReactNode {
  const { today, chosen } = days;
  const month = chosen.slice(0, 7);
  const byDay = useMemo(() => {
    const { first, count } = daysAround(month);
    return rowsByDay(sources, first, count, zone);
  }, [sources, month, zone]);
  const rows = byDay.get(chosen) ?? [];
  return (
    <>
      <MonthTable {...days} byDay={byDay} entryOf={entryOf} />
      <DayList key={chosen} day={chosen} today={today} rows={rows} />
      {rows.length === 0 && isComplete && (
        <p className="panel-quiet">{t("No events or due tasks.")}</p>
      )}
    </>
  );
}
