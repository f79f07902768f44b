/** The page of tasks from all notes that this user can read. */
import { Fragment, type ReactNode, useCallback, useMemo, useState } from "react";
import { ListChecks, Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import { unknownRuleWarning } from "../../model/tasks/task.ts";
import { Cell } from "../../platform/observable.ts";
import type { TaskChange } from "../../runtime/tasks/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useLate, useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useSpace } from "../common/app-context.ts";
import { useRoster } from "../common/use-roster.ts";
import { TaskItem } from "./task-item.tsx";
import { byDate, headingOf, isMine, latestFirst, type TaskRow, taskRows } from "./task-rows.ts";
import { localDay } from "../../model/tasks/due-date.ts";
import "./tasks-view.css";

const DueDialog = later(async () => (await import("../notes/aids/due-dialog.tsx")).DueDialog);
const AddTaskDialog = later(async () => (await import("./task-form.tsx")).AddTaskDialog);

const firstRows = 30;
const moreRows = 200;
const showsMine = new Cell(true);
const leaveOpen = (): void => {};
const failed = t("The task could not be changed. Please try again.");
const stateMessages = {
  reading: t("Checking notes for tasks…"),
  syncing: t("Some notes are still syncing, so tasks may be missing."),
  failed: t("Some notes could not be read. Open this page again to retry."),
  current: "",
} as const;

/** Applies a change to a task. Returns false if it was not saved. */
async function save({ audience, note, task }: TaskRow, change: TaskChange): Promise<boolean> {
  const result = await (await audience.space.tasks()).change(note, task, change);
  if (result === "gone")
    showNotice(t("This task was just edited or deleted, so nothing was changed."));
  if (result === "refused") showNotice(t("This note is locked, or read-only on this device."));
  return result === "saved";
}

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
  const onlyMine = useObservable(showsMine);
  const nowMs = useNow(60_000);
  const isLate = useLate();
  const [countMax, setCountMax] = useState(firstRows);
  const [dated, setDated] = useState<TaskRow>();
  const [isAdding, setAdding] = useState(false);
  const [showsFinished, setShowsFinished] = useState(false);
  /** Tasks that were ticked or unticked here stay on the page, so that a mistake can be undone. */
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const rows = useMemo(() => {
    const [listed = [], others = []] = showsFinished ? [finished, open] : [open, finished];
    return [...listed, ...others.filter(({ key }) => ticked.includes(key))]
      .filter((row) => !onlyMine || isMine(row, roster))
      .sort(showsFinished ? latestFirst : byDate);
  }, [open, finished, showsFinished, ticked, onlyMine, roster]);
  if (opening.kind === "failed") throw opening.error;

  const tick = async (row: TaskRow, isDone: boolean): Promise<void> => {
    setTicked((keys) => [...keys, row.key]);
    if ((await save(row, { isDone })) && isDone && row.task.hasUnknownRule)
      showNotice(unknownRuleWarning);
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
          {[true, false].map((mine) => (
            <BareButton
              key={String(mine)}
              aria-pressed={mine === onlyMine}
              onPress={() => showsMine.set(mine)}
            >
              {mine ? t("Mine") : t("Everyone’s")}
            </BareButton>
          ))}
        </div>
      </header>
      <div className="tasks" data-state={state}>
        <div className="tasks-actions">
          <Button icon={<Plus aria-hidden />} onPress={() => setAdding(true)}>
            {t("Add task")}
          </Button>
          <Button look="quiet" onPress={() => showFinished(!showsFinished)}>
            {showsFinished ? t("Show open") : t("Show finished")}
          </Button>
        </div>
        <output className="text-caption">{isLate && stateMessages[state]}</output>
        {hasBlocked && (
          <p className="text-caption">
            {t("Tasks in conversations hidden by blocking are not listed.")}
          </p>
        )}
        {rows.length === 0 && state === "current" && (
          <p className="panel-quiet">
            {emptyText(showsFinished, onlyMine)}{" "}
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
                  onTick={(isDone) => tick(row, isDone).catch(() => showNotice(failed))}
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
        <Meanwhile>
          <AddTaskDialog
            onClose={() => setAdding(false)}
            onCreated={(isOwn) => {
              showFinished(false);
              if (!isOwn) showsMine.set(false);
            }}
          />
        </Meanwhile>
      )}
      {dated && (
        <Meanwhile>
          <DueDialog
            due={dated.task.due}
            task={dated.task}
            onChoose={(due, repeat) => attempt(save(dated, { due, repeat }), failed)}
            onClose={() => setDated(undefined)}
          />
        </Meanwhile>
      )}
    </>
  );
}

function emptyText(showsFinished: boolean, onlyMine: boolean): string {
  if (!onlyMine) return showsFinished ? t("No finished tasks.") : t("No open tasks.");
  return showsFinished
    ? t("No finished tasks are assigned to you.")
    : t("No open tasks are assigned to you.");
}
