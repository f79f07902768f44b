/** One row of the Tasks view. */
import { type ReactNode, useId, useState } from "react";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { noteLabel } from "../../model/note/note-labels.ts";
import { pathOf, placeOf } from "../../model/places/place.ts";
import { withReadableDates } from "../../model/tasks/due-date.ts";
import type { TaskPart } from "../../model/tasks/task.ts";
import { safeAddress } from "../../model/text/linkify.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { wantedAnchor } from "../notes/source/anchors.ts";
import type { TaskRow } from "./task-rows.ts";
import { audienceSuffix } from "../notes/sharing/audience-text.ts";
import { useOutsiders } from "../notes/sharing/use-sharing.ts";
import { readableDay } from "../../model/text/date-text.ts";
import { withReadableRule } from "../../model/tasks/repeat-field.ts";
import { OrderedDigits } from "../common/ordered-digits.tsx";

interface TaskItemProps {
  readonly row: TaskRow;
  readonly roster: Roster;
  readonly isDone: boolean;
  readonly onTick: (isDone: boolean) => Promise<void>;
  readonly onDate: () => void;
}

export function TaskItem({ row, roster, isDone, onTick, onDate }: TaskItemProps): ReactNode {
  const { audience, note, task } = row;
  const { space } = audience;
  const outsiders = useOutsiders(space, note);
  const textId = useId();
  const isReader = useObservable(space.myRole) === "reader";
  const [saving, setSaving] = useState<boolean>();
  const date = task.due ? readableDay(task.due) : task.hasInvalidDate && t("Unclear date");
  return (
    <li className="task">
      <label className="task-box">
        <input
          type="checkbox"
          aria-labelledby={textId}
          checked={saving ?? isDone}
          disabled={isReader}
          onChange={({ target: { checked } }) => {
            setSaving(checked);
            void onTick(checked).then(() =>
              setSaving((now) => (now === checked ? undefined : now)),
            );
          }}
        />
      </label>
      <div className="task-body">
        <p id={textId} className="task-text" dir="auto">
          {task.parts.map((part, at) => {
            if (task.list !== undefined && at === 0)
              return (
                <a key={at} href={`#${pathOf({ kind: "note", space: space.tag, note })}`}>
                  <OrderedDigits text={part.text} />
                </a>
              );
            const shown = <Part key={at} part={part} roster={roster} />;
            return part.isStruck ? <s key={at}>{shown}</s> : shown;
          })}
          {task.parts.length === 0 && t("Untitled task")}
        </p>
        {task.hasUnknownRule && (
          <p className="text-aside">{t("Will not repeat: the rule or date is not understood.")}</p>
        )}
        <a
          className="task-note"
          href={`#${pathOf({ kind: "note", space: space.tag, note: task.list ?? note })}`}
          onClick={() => task.list ?? wantedAnchor.set({ note, anchor: "", task: task.position })}
        >
          <bdi>{noteLabel(space.catalog.tree.get(), task.list ?? note)}</bdi>
          <bdi>{audienceSuffix(audience, outsiders)}</bdi>
        </a>
      </div>
      {isReader || isDone ? (
        <span className="task-date">{date}</span>
      ) : (
        <BareButton className="task-date" aria-describedby={textId} onPress={onDate}>
          {date ?? t("Add date")}
        </BareButton>
      )}
    </li>
  );
}

function Part({ part, roster }: { readonly part: TaskPart; readonly roster: Roster }): ReactNode {
  const { text, member, href } = part;
  const name = member && roster.get(member)?.label;
  if (name) return <bdi className="mention">@{name}</bdi>;
  const address = href && (/^tel:\+?\d+$/u.test(href) ? href : safeAddress(href));
  if (!address)
    return (
      <OrderedDigits text={part.isLiteral ? text : withReadableDates(withReadableRule(text))} />
    );
  // Only the fragment counts: the app may have had another address when the link was made.
  const place = placeOf(address.split("#")[1] ?? "");
  return place.kind === "start" ? (
    <a href={address} target="_blank" rel="noopener noreferrer">
      <OrderedDigits text={text} />
    </a>
  ) : (
    <a href={`#${pathOf(place)}`}>{text}</a>
  );
}
