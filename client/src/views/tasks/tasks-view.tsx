/** The page of tasks from all notes that this user can read. */
import { Fragment, type ReactNode, useCallback, useMemo, useState } from "react";
import { ListChecks, ListFilter, Plus } from "lucide-react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { Cell } from "../../platform/observable.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { useLate, useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useSpace } from "../common/app-context.ts";
import { useRoster } from "../common/use-roster.ts";
import { saveTask } from "./save-task.ts";
import { isNarrowed, passes, type TaskFilter } from "./task-filter.ts";
import { TaskFilterFields } from "./task-filter-fields.tsx";
import { TaskItem } from "./task-item.tsx";
import { byDate, headingOf, latestFirst, type TaskRow, taskRows } from "./task-rows.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import { DueDialog } from "../notes/aids/due-dialog.tsx";
import { AddTaskDialog } from "./task-form.tsx";
import "./tasks-view.css";

const firstRows = 30;
const moreRows = 200;
/** Kept here, so that Back from a note returns to the same filter. */
const filters = new Cell<ReadonlyMap<SpaceTag, TaskFilter>>(new Map());
const mine: TaskFilter = { person: "me" };
const leaveOpen = (): void => {};
const stateMessages = {
  reading: t("Checking notes for tasks…"),
  syncing: t("Some notes are still syncing, so tasks may be missing."),
  failed: t("Some notes could not be read. Open this page again to retry."),
  current: "",
} as const;

export function TasksView(): ReactNode {
  const audiences = useObservable(useSpace().audiences);
  const hasBlocked = useObservable(useSpace().allAudiences).some(({ isBlocked }) => isBlocked);
  const opening = useOpen(
    useCallback(() => taskRows(audiences), [audiences]),
    leaveOpen,
  );
  const {
    rows: open,
    finished,
    state = "reading",
  } = useMaybeObservable(opening.kind === "open" ? opening.value : undefined) ?? {};
  const roster = useRoster();
  const { tag } = useSpace();
  const filter = useObservable(filters).get(tag) ?? mine;
  const setFilter = (next: TaskFilter): void => filters.set(new Map(filters.get()).set(tag, next));
  const [showsFields, setShowsFields] = useState(isNarrowed(filter));
  const allRows = useMemo(() => [...(open ?? []), ...(finished ?? [])], [open, finished]);
  const nowMs = useNow(60_000);
  const isLate = useLate();
  const [countMax, setCountMax] = useState(firstRows);
  const [dated, setDated] = useState<TaskRow>();
  const [isAdding, setAdding] = useState(false);
  const [showsFinished, setShowsFinished] = useState(false);
  /** Tasks that were ticked or unticked here stay on the page, so that a mistake can be undone. */
  const [ticked, setTicked] = useState<readonly TaskRow[]>([]);
  const rows = useMemo(() => {
    const [listed = [], others = []] = showsFinished ? [finished, open] : [open, finished];
    return [...listed, ...others.filter(({ key }) => ticked.some((row) => row.key === key))]
      .filter((row) => passes(row, filter, roster))
      .sort(showsFinished ? latestFirst : byDate);
  }, [open, finished, showsFinished, ticked, filter, roster]);
  if (opening.kind === "failed") throw opening.error;

  const tick = async (row: TaskRow, isDone: boolean): Promise<void> => {
    setTicked((earlier) => [...earlier, row]);
    // A list's row gets back the status that it had before the tick.
    const before =
      isDone || row.task.list === undefined ? row : ticked.findLast(({ key }) => key === row.key);
    await saveTask(before ?? row, { isDone });
  };
  // A filter never applies unseen.
  const hasFields = showsFields || isNarrowed(filter);
  const toggleFields = (): void => {
    if (hasFields) setFilter({ person: filter.person === "me" ? "me" : "anyone" });
    setShowsFields(!hasFields);
  };
  const showFinished = (isOn: boolean): void => {
    setShowsFinished(isOn);
    setTicked([]);
  };
  const groups = Map.groupBy(rows.slice(0, countMax), ({ task }) =>
    showsFinished ? t("Finished") : headingOf(task.due, nowMs),
  );
  const isOverdue = ({ task: { due } }: TaskRow): boolean =>
    due !== undefined && due < localDay(nowMs);
  return (
    <>
      <header className="bar">
        <ListChecks className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Tasks")}</h1>
        <div className="tasks-filter">
          {["me", "anyone"].map((person) => (
            <BareButton
              key={person}
              aria-pressed={person === filter.person}
              onPress={() => setFilter({ ...filter, person })}
            >
              {person === "me" ? t("Mine") : t("Everyone’s")}
            </BareButton>
          ))}
        </div>
      </header>
      <div className="tasks" data-state={state}>
        <div className="tasks-actions">
          <Button icon={<Plus aria-hidden />} onPress={() => setAdding(true)}>
            {t("Add task")}
          </Button>
          <BareButton
            className="button button-quiet button-normal tasks-narrow"
            aria-expanded={hasFields}
            onPress={toggleFields}
          >
            <ListFilter aria-hidden />
            {t("Filter")}
          </BareButton>
          <Button look="quiet" onPress={() => showFinished(!showsFinished)}>
            {showsFinished ? t("Show open") : t("Show finished")}
          </Button>
        </div>
        {hasFields && (
          <TaskFilterFields rows={allRows} roster={roster} filter={filter} onChange={setFilter} />
        )}
        <output className="text-caption">{isLate && stateMessages[state]}</output>
        {hasBlocked && (
          <p className="text-caption">
            {t("Tasks in conversations hidden by blocking are not listed.")}
          </p>
        )}
        {rows.length === 0 && state === "current" && (
          <p className="panel-quiet">
            {emptyText(showsFinished, filter)}{" "}
            {t("In a note, type [ ] to start a task, @ to assign it and /due to give it a date.")}
          </p>
        )}
        {Array.from(groups, ([heading, group]) => (
          <Fragment key={heading}>
            <h2 className="tasks-heading">{heading}</h2>
            <ul
              aria-label={heading}
              data-overdue={(!showsFinished && group.some(isOverdue)) || undefined}
            >
              {group.map((row) => (
                <TaskItem
                  key={row.key}
                  row={row}
                  roster={roster}
                  isDone={finished?.includes(row) === true}
                  onTick={(isDone) => tick(row, isDone)}
                  onDate={() => setDated(row)}
                />
              ))}
            </ul>
          </Fragment>
        ))}
        {rows.length > countMax && (
          <Button look="quiet" onPress={() => setCountMax(countMax + moreRows)}>
            {t("Show more ({count})", { count: rows.length - countMax })}
          </Button>
        )}
      </div>
      {isAdding && (
        <AddTaskDialog
          onClose={() => setAdding(false)}
          onCreated={(isOwn) => {
            showFinished(false);
            setFilter({ person: isOwn && filter.person === "me" ? "me" : "anyone" });
          }}
        />
      )}
      {dated && (
        <DueDialog
          due={dated.task.due}
          task={dated.task.list === undefined ? dated.task : undefined}
          onChoose={(due, repeat) => void saveTask(dated, { due, repeat })}
          onClose={() => setDated(undefined)}
        />
      )}
    </>
  );
}

function emptyText(showsFinished: boolean, filter: TaskFilter): string {
  if (isNarrowed(filter)) return t("No tasks match this filter.");
  if (filter.person === "anyone")
    return showsFinished ? t("No finished tasks.") : t("No open tasks.");
  return showsFinished
    ? t("No finished tasks are assigned to you.")
    : t("No open tasks are assigned to you.");
}
