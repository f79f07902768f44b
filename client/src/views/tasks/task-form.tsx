/** Creates a task. Copying a message to a wider audience needs a separate confirmation. */
import { type ReactNode, useCallback, useMemo, useRef, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { messagePlainText } from "../../model/chat/markdown.ts";
import { editableText } from "../../model/chat/member-mentions.ts";
import { pathOf } from "../../model/places/place.ts";
import { dueText } from "../../model/tasks/due-date.ts";
import { assigneesOf } from "../../model/tasks/task.ts";
import { attempt } from "../../ui/attempt.ts";
import { announceTask, notAnnounced } from "../../runtime/api/announce-task.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, Switch, TextField } from "../../ui/field.tsx";
import { Form } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { CopyActions, copyWarning } from "../chat/copy-form.tsx";
import type { MessageFormProps } from "../chat/message-dialog.tsx";
import { textOrFileNames } from "../chat/message-quote.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { taskFiles } from "./task-files.ts";
import { rosterOf } from "../../runtime/api/roster.ts";
import { DueField, RepeatField } from "../notes/aids/due-dialog.tsx";
import {
  assigneeWarning,
  hasOutsideReaders,
  taskLine,
  type TaskTarget,
  taskTargets,
} from "./message-task.ts";
import { useOpen } from "../../ui/use-open.ts";
import { taskNoteTitle } from "../../model/note/note-labels.ts";
import "../chat/share-dialog.css";

interface TaskFormProps extends Pick<MessageFormProps, "from" | "onClose"> {
  /** The message that the task is made from. */
  readonly source?: MessageFormProps;
  readonly onCreated?: (isOwn: boolean) => void;
}

export function AddTaskDialog(props: Omit<TaskFormProps, "from">): ReactNode {
  return (
    <Dialog title={t("Add task")} onClose={props.onClose}>
      <TaskForm {...props} from={useSpace()} />
    </Dialog>
  );
}

const leaveOpen = (): void => {};

export function TaskForm(props: TaskFormProps): ReactNode {
  const [{ app }, { from }] = [useAppNavigation(), props];
  const opening = useOpen(
    useCallback(() => taskTargets(app, from), [app, from]),
    leaveOpen,
  );
  const isRevoked = useObservable(app.isRevoked);
  if (opening.kind === "failed") throw opening.error;
  if (isRevoked) {
    return (
      <p className="dialog-content">
        {t(
          "Another of your devices revoked this one. You can still read and export what it has. To sync again, erase it and link it as a new device.",
        )}
      </p>
    );
  }
  return opening.kind === "open" && <Fields {...props} offered={opening.value} />;
}

interface FieldsProps extends TaskFormProps {
  readonly offered: readonly TaskTarget[];
}

function Fields({ from, source, onCreated, onClose, offered }: FieldsProps): ReactNode {
  const message = source?.message;
  const { app, go } = useAppNavigation();
  const roster = useMemo(() => rosterOf(from), [from]);
  const [targets, setTargets] = useState(offered);
  const draft = useFormDraft(`task/${from.tag}/${source?.place.message ?? ""}`, {
    chosen: targets[0]?.value ?? "",
    text: message
      ? (messagePlainText(editableText(message, roster)) || textOrFileNames(message)).replaceAll(
          /\s+/gu,
          " ",
        )
      : "",
    assignee: "",
    due: "",
    repeat: "",
    hasFiles: true,
  });
  const { text, assignee, due, repeat, hasFiles } = draft.values;
  const close = (): void => {
    draft.discard();
    onClose();
  };
  const [isConfirmed, setConfirmed] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  /** The notes created so far, by target, so that a retry does not create a second note. */
  const created = useRef(new Map<string, DocumentId>());
  // The note that a draft names may have been deleted since.
  const target = targets.find(({ value }) => value === draft.values.chosen) ?? targets[0];
  const chosen = target?.value ?? "";
  const warning =
    source &&
    copyWarning(source, {
      audience: target?.isWider && t("People who cannot read this message can read that note."),
      expiry: t("The task does not disappear with the message."),
    });
  const unreadable = target && assigneeWarning(`${text} ${assignee}`, target, roster);
  const isReady = target !== undefined && text.trim() !== "" && (!warning || isConfirmed);

  const create = async (): Promise<void> => {
    if (!isReady) return;
    if (source && !target.isWider && (await hasOutsideReaders(target))) {
      setConfirmed(false);
      return setTargets(targets.with(targets.indexOf(target), { ...target, isWider: true }));
    }
    const tag = target.space?.tag ?? (await app.conversations.onlyMe(from.within ?? from.tag));
    const space = app.space(tag);
    if (space === undefined)
      return setProblem(t("That note is no longer available. Choose another."));
    const files = await taskFiles(message && hasFiles ? message.files : [], from, space);
    if (files === undefined)
      return setProblem(t("A file could not be downloaded. Connect, or leave the files out."));
    const note =
      target.note ?? created.current.get(chosen) ?? (await space.catalog.createNote(taskNoteTitle));
    created.current.set(chosen, note);
    const path = source && pathOf({ ...source.place, kind: "channel" });
    const href = path ? `${location.origin}${location.pathname}#${path}` : "";
    const task = `${text.trim()} ${assignee}`;
    const line = taskLine(task, href, due, roster, repeat);
    if ((await (await space.tasks()).add(note, line, files)) !== "saved")
      return setProblem(t("That note is read-only or was deleted. Choose another."));
    const assignees = assigneesOf({ parts: [{ text: task }] }, roster);
    attempt(announceTask(space, note, `${task} ${due && dueText(due)}`, assignees), notAnnounced);
    onCreated?.(assignees.some((id) => roster.get(id)?.isMe));
    close();
    showNotice(t("Task created."), {
      label: t("View"),
      run: () => go({ kind: "note", space: space.tag, note }),
    });
  };
  const submit = (): void => {
    if (isBusy) return;
    setBusy(true);
    create()
      .catch(() => setProblem(t("The task could not be saved. Please try again.")))
      .finally(() => setBusy(false));
  };

  return (
    <Form className="dialog-content" onSubmit={submit}>
      <TextField
        label={t("Task")}
        value={text}
        onChange={(next) => draft.change({ text: next })}
        spellCheck
        startsFocused
      />
      <Choice
        label={t("Assign to")}
        value={assignee}
        options={[
          { value: "", label: t("Whoever the task mentions") },
          ...roster.offered.map((label) => ({ value: `@${label}`, label })),
        ]}
        onChange={(next) => draft.change({ assignee: next })}
      />
      <DueField value={due} onChange={(next) => draft.change({ due: next })} />
      <RepeatField value={repeat} onChange={(next) => draft.change({ repeat: next })} />
      {message && message.files.length > 0 && (
        <Switch isOn={hasFiles} onChange={(isOn) => draft.change({ hasFiles: isOn })}>
          {t("Include {count, plural, one {# file} other {# files}}", {
            count: message.files.length,
          })}
        </Switch>
      )}
      <Choice
        label={t("Add to note")}
        value={chosen}
        options={targets}
        onChange={(value) => {
          draft.change({ chosen: value });
          setConfirmed(false);
        }}
      />
      {unreadable && (
        <p className="shared-warning" role="alert">
          {unreadable}
        </p>
      )}
      {warning && (
        <>
          <p className="shared-warning">{warning}</p>
          <Switch isOn={isConfirmed} onChange={setConfirmed}>
            {t("Add it anyway")}
          </Switch>
        </>
      )}
      <CopyActions problem={problem} isBusy={isBusy} isReady={isReady} onClose={close}>
        {t("Create task")}
      </CopyActions>
    </Form>
  );
}
