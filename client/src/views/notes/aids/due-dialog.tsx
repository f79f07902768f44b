/** The dialog for choosing a task's due date and how it repeats. */
import { type ReactNode, useState } from "react";
import { t } from "../../../language/t.ts";
import { localDay } from "../../../model/tasks/due-date.ts";
import { offeredRuleOf, offeredRules } from "../../../model/tasks/repeat-field.ts";
import type { Task } from "../../../model/tasks/task.ts";
import { clock } from "../../../platform/clock.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Choice } from "../../../ui/field.tsx";
import { Form } from "../../../ui/form.tsx";
import "../../../ui/field.css";

interface DueFieldProps {
  /** `YYYY-MM-DD`, or empty. */
  readonly value: string;
  readonly onChange: (day: string) => void;
}

export function DueField({ value, onChange }: DueFieldProps): ReactNode {
  return (
    <label className="field">
      <span className="field-label">{t("Due on")}</span>
      <input
        className="input"
        type="date"
        min="1000-01-01"
        max="9999-12-31"
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
    </label>
  );
}

interface RepeatFieldProps {
  /** One of `offeredRules`, empty for none, or `otherRule`. */
  readonly value: string;
  /** Whether the task has a rule that is not offered. */
  readonly hasOther?: boolean;
  readonly onChange: (rule: string) => void;
}

const otherRule = "other";

export function RepeatField({ value, hasOther = false, onChange }: RepeatFieldProps): ReactNode {
  const options = [
    { value: "", label: t("Does not repeat") },
    ...Array.from(offeredRules, ([rule, label]) => ({ value: rule, label })),
    ...(hasOther ? [{ value: otherRule, label: t("As written in the task") }] : []),
  ];
  return <Choice label={t("Repeat")} value={value} options={options} onChange={onChange} />;
}

interface DueDialogProps {
  readonly due: string | undefined;
  /** With the task, the dialog also offers repeat rules. */
  readonly task?: Pick<Task, "parts"> | undefined;
  /** `repeat` is undefined if the rule is unchanged. */
  readonly onChoose: (day: string | undefined, repeat?: string) => void;
  readonly onClose: () => void;
}

export function DueDialog({ due, task, onChoose, onClose }: DueDialogProps): ReactNode {
  const [day, setDay] = useState(() => due ?? localDay(clock.now()));
  const [firstRule] = useState(() => (task && offeredRuleOf(task)) ?? otherRule);
  const [rule, setRule] = useState(firstRule);
  const choose = (chosen: string | undefined): void => {
    if (rule !== firstRule) onChoose(chosen, rule);
    else if (chosen !== due) onChoose(chosen);
    onClose();
  };
  return (
    <Dialog title={t("Due date")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={() => choose(day || undefined)}>
        <DueField value={day} onChange={setDay} />
        {task && <RepeatField value={rule} hasOther={firstRule === otherRule} onChange={setRule} />}
        <div className="dialog-actions">
          {due !== undefined && (
            <Button look="quiet" onPress={() => choose(undefined)}>
              {t("No date")}
            </Button>
          )}
          <Button onPress={() => choose(localDay(clock.now(), 1))}>{t("Tomorrow")}</Button>
          <Button submits look="primary">
            {t("Save")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
