/** The events and due tasks of one day. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { isAllDay } from "../../model/events/event.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { pathOf } from "../../model/places/place.ts";
import { withReadableRule } from "../../model/tasks/repeat-field.ts";
import { taskText } from "../../model/tasks/task.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import { Button } from "../../ui/button.tsx";
import { clockTime, isoDay } from "../../ui/time-text.ts";
import { useApp } from "../common/app-context.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { wantedOccurrence } from "../events/event-actions.ts";
import { fullDay } from "../events/event-text.ts";
import { audienceSuffix } from "../notes/sharing/audience-text.ts";
import { useOutsiders } from "../notes/sharing/use-sharing.ts";
import { wantedAnchor } from "../notes/source/anchors.ts";
import { type AgendaRow, rowsAtOnce } from "./agenda-rows.ts";
import { FinishBox } from "./finish-box.tsx";

interface DayListProps {
  readonly day: string;
  readonly today: string;
  readonly rows: readonly AgendaRow[];
}

const noteTitle = ({ audience, note, task }: AgendaRow): string =>
  shownTitle(audience.space.catalog.tree.get().get(task?.list ?? note)?.title);

export const titleOf = (row: AgendaRow): string =>
  row.task
    ? withReadableRule(taskText(row.task)) || t("Untitled task")
    : (row.occurrence.title ?? noteTitle(row));

function timeOf({ occurrence }: AgendaRow, day: string): string {
  if (occurrence === undefined) return t("Task");
  const { time, startMs, endMs } = occurrence;
  if (isAllDay(time)) return t("All day");
  if (isoDay(startMs) === day) return clockTime(startMs);
  return isoDay(endMs) === day ? t("Until {time}", { time: clockTime(endMs) }) : t("All day");
}

export function DayList({ day, today, rows }: DayListProps): ReactNode {
  const [countMax, setCountMax] = useState(rowsAtOnce);
  const namesSpace = useInboxSpaces().length > 1;
  return (
    <>
      <h2 className="tasks-heading">
        {day === today && `${t("Today")} · `}
        {fullDay(day)}
      </h2>
      <ul aria-label={fullDay(day)}>
        {rows.slice(0, countMax).map((row) => (
          <Row key={row.key} row={row} day={day} namesSpace={namesSpace} />
        ))}
      </ul>
      {rows.length > countMax && (
        <Button look="quiet" onPress={() => setCountMax(countMax + rowsAtOnce)}>
          {t("Show more ({count})", { count: rows.length - countMax })}
        </Button>
      )}
    </>
  );
}

interface RowProps {
  readonly row: AgendaRow;
  readonly day: string;
  readonly namesSpace: boolean;
}

function Row({ row, day, namesSpace }: RowProps): ReactNode {
  const { audience, note, occurrence, task } = row;
  const outer = spaceOfNotes(useApp(), audience.space);
  const details = [
    task ? noteTitle(row) : occurrence.place,
    namesSpace && outer.name.get(),
    audienceSuffix(audience, useOutsiders(audience.space, note)).replace(" · ", ""),
  ];
  const choose = (): void => {
    if (task === undefined) wantedOccurrence.set({ note, key: occurrence.key });
    else if (task.list === undefined) wantedAnchor.set({ note, anchor: "", task: task.position });
  };
  return (
    <li className="agenda-item">
      <a
        className="agenda-row"
        href={`#${pathOf({ kind: "note", space: audience.space.tag, note })}`}
        onClick={choose}
      >
        <span className="agenda-time">{timeOf(row, day)}</span>{" "}
        <span>
          <bdi>{titleOf(row)}</bdi>{" "}
          <small>
            <bdi>{details.filter(Boolean).join(" · ")}</bdi>
          </small>
          {row.occurrence && row.hasConflict && (
            <small className="agenda-warning">
              {t("This event has conflicting changes. Open it to choose.")}
            </small>
          )}
        </span>
      </a>
      {task && <FinishBox audience={audience} note={note} task={task} title={titleOf(row)} />}
    </li>
  );
}
