/** A month as a table of days, of which one is chosen by pointer or keyboard. */
import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from "react";
import { getWeeksInMonth, parseDate, startOfWeek } from "@internationalized/date";
import { ChevronLeft, ChevronRight } from "lucide-react";
import { direction, t } from "../../language/t.ts";
import { addDays } from "../../model/events/event-time.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { dayFormat, fullDay } from "./event-text.ts";
import "./month-table.css";

export interface DayEntry {
  readonly key: string;
  readonly title: string;
  readonly isTask?: boolean;
}

interface MonthTableProps<Item> {
  /** Has the days of `daysAround`, in order. */
  readonly byDay: ReadonlyMap<string, readonly Item[]>;
  readonly entryOf: (item: Item) => DayEntry;
  readonly today: string;
  readonly chosen: string;
  readonly onChoose: (day: string) => void;
}

const titlesMax = 3;
const monthName = dayFormat({ month: "long", year: "numeric" });
const weekdayName = dayFormat({ weekday: "short" });
const addMonths = (day: string, months: number): string =>
  parseDate(day).add({ months }).toString();

function dayAfterKey(day: string, { key, shiftKey }: KeyboardEvent): string | undefined {
  const forward = direction === "rtl" ? -1 : 1;
  const days = { ArrowLeft: -forward, ArrowRight: forward, ArrowUp: -7, ArrowDown: 7 }[key];
  if (days !== undefined) return addDays(day, days);
  const months = { PageUp: -1, PageDown: 1 }[key];
  return months === undefined ? undefined : addMonths(day, months * (shiftKey ? 12 : 1));
}

/** The whole weeks that cover a month such as `2027-03`. */
export function daysAround(month: string): { readonly first: string; readonly count: number } {
  const day = parseDate(`${month}-01`);
  // Like the clock, the first day of the week follows the browser's region.
  const region = navigator.language.replace(/[@.].*/u, "");
  return { first: startOfWeek(day, region).toString(), count: 7 * getWeeksInMonth(day, region) };
}

export function MonthTable<Item>(props: MonthTableProps<Item>): ReactNode {
  const { byDay, entryOf, today, chosen, onChoose } = props;
  const month = chosen.slice(0, 7);
  const weeks = [...Map.groupBy(byDay, (_, at) => Math.floor(at / 7)).values()];

  const chosenButton = useRef<HTMLButtonElement>(null);
  /** The day that a key has chosen, until it has the focus. */
  const dayToFocus = useRef<string>(undefined);
  useLayoutEffect(() => {
    if (dayToFocus.current !== chosen) return;
    dayToFocus.current = undefined;
    chosenButton.current?.focus();
  }, [chosen]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const day = dayAfterKey(chosen, event);
    if (day === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    dayToFocus.current = day;
    onChoose(day);
  };
  return (
    <>
      <div className="month-head">
        <h2 aria-live="polite">{monthName(chosen)}</h2>
        <Button look="quiet" onPress={() => onChoose(today)}>
          {t("Today")}
        </Button>
        <IconButton label={t("Previous month")} onPress={() => onChoose(addMonths(chosen, -1))}>
          <ChevronLeft aria-hidden />
        </IconButton>
        <IconButton label={t("Next month")} onPress={() => onChoose(addMonths(chosen, 1))}>
          <ChevronRight aria-hidden />
        </IconButton>
      </div>
      <table className="month" aria-label={monthName(chosen)}>
        <thead>
          <tr>
            {weeks[0]?.map(([day]) => (
              <th key={day} scope="col">
                {weekdayName(day)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {weeks.map((week) => (
            <tr key={week[0]?.[0]}>
              {week.map(([day, entries]) => (
                <td key={day} data-outside={!day.startsWith(month) || undefined}>
                  <button
                    type="button"
                    className="month-day"
                    ref={day === chosen ? chosenButton : undefined}
                    tabIndex={day === chosen ? 0 : -1}
                    aria-pressed={day === chosen}
                    aria-current={day === today ? "date" : undefined}
                    onClick={() => onChoose(day)}
                    onKeyDown={onKeyDown}
                  >
                    <DayCell day={day} items={entries} entryOf={entryOf} />
                  </button>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

interface DayCellProps<Item> extends Pick<MonthTableProps<Item>, "entryOf"> {
  readonly day: string;
  readonly items: readonly Item[];
}

function DayCell<Item>({ day, items, entryOf }: DayCellProps<Item>): ReactNode {
  const shown = items.length > titlesMax ? items.slice(0, titlesMax - 1) : items;
  return (
    <>
      <span className="visually-hidden">{fullDay(day)}</span>
      <span className="month-number" aria-hidden>
        {Number(day.slice(8))}
      </span>
      {shown.map(entryOf).map(({ key, title, isTask }) => (
        <bdi key={key} className="month-entry" data-task={isTask || undefined}>
          {title}
        </bdi>
      ))}
      {items.length > shown.length && <bdi>+{items.length - shown.length}</bdi>}
    </>
  );
}
