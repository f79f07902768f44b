/** The fields that narrow the Tasks view. They offer the people, notes and lists that have tasks. */
import { type ReactNode, useMemo } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { compareText } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { noteLabel } from "../../model/note/note-labels.ts";
import { assigneesOf } from "../../model/tasks/task.ts";
import { Choice } from "../../ui/field.tsx";
import { listOf, type TaskFilter } from "./task-filter.ts";
import type { TaskRow } from "./task-rows.ts";

interface TaskFilterFieldsProps {
  /** Open and finished. */
  readonly rows: readonly TaskRow[];
  readonly roster: Roster;
  readonly filter: TaskFilter;
  readonly onChange: (filter: TaskFilter) => void;
}

interface Option<Value> {
  readonly value: Value;
  readonly label: string;
}

const byLabel = (a: Option<unknown>, b: Option<unknown>): number => compareText(a.label, b.label);

function peopleIn(rows: readonly TaskRow[], roster: Roster): Option<string>[] {
  const ids = new Set(rows.flatMap(({ task }) => assigneesOf(task, roster)));
  return [...ids]
    .flatMap((id) => roster.get(id) ?? [])
    .filter(({ isMe }) => !isMe)
    .map(({ id, label }) => ({ value: id, label }))
    .sort(byLabel);
}

function notesIn(
  rows: readonly TaskRow[],
  noteOf: (row: TaskRow) => DocumentId | undefined,
): Option<DocumentId>[] {
  const audiences = new Map(rows.map((row) => [noteOf(row), row.audience]));
  return [...audiences]
    .flatMap(([value, audience]) => {
      if (value === undefined) return [];
      const title = noteLabel(audience.space.catalog.tree.get(), value);
      return { value, label: audience.kind === "space" ? title : `${title} · ${audience.name}` };
    })
    .sort(byLabel);
}

/** A choice stays visible after its last task has gone, because it still applies. */
function withChosen<Value>(options: Option<Value>[], chosen: Value): Option<Value>[] {
  const isListed = options.some(({ value }) => value === chosen);
  return isListed ? options : [...options, { value: chosen, label: t("No longer has tasks") }];
}

export function TaskFilterFields({
  rows,
  roster,
  filter,
  onChange,
}: TaskFilterFieldsProps): ReactNode {
  const [people, notes, lists] = useMemo(
    () =>
      [
        [
          { value: "me", label: t("You") },
          { value: "anyone", label: t("Anyone") },
          ...peopleIn(rows, roster),
        ],
        notesIn(rows, ({ note, task }) => (task.list === undefined ? note : undefined)),
        notesIn(rows, listOf),
      ] as const,
    [rows, roster],
  );
  const { person, note = "", list = "" } = filter;
  return (
    <div className="tasks-fields">
      <Choice
        label={t("Person")}
        value={person}
        options={withChosen([...people], person)}
        onChange={(chosen) => onChange({ ...filter, person: chosen })}
      />
      <Choice<DocumentId | "">
        label={t("Note")}
        value={note}
        options={withChosen([{ value: "", label: t("All notes") }, ...notes], note)}
        onChange={(chosen) => onChange({ person, note: chosen || undefined })}
      />
      <Choice<DocumentId | "">
        label={t("List")}
        value={list}
        options={withChosen([{ value: "", label: t("All lists") }, ...lists], list)}
        onChange={(chosen) => onChange({ person, list: chosen || undefined })}
      />
    </div>
  );
}
