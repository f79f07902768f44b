/** The dialog for choosing a task's due date. */
import { type ReactNode, useState } from "react";
import { t } from "../../../language/t.ts";
import { localDay } from "../../../model/tasks/due-date.ts";
import { clock } from "../../../platform/clock.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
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

interface DueDialogProps {
  readonly due: string | undefined;
  readonly onChoose: (day: string | undefined) => void;
  readonly onClose: () => void;
}

export function DueDialog({ due, onChoose, onClose }: DueDialogProps): ReactNode {
  const [day, setDay] = useState(() => due ?? localDay(clock.now()));
  const choose = (chosen: string | undefined): void => {
    if (chosen !== due) onChoose(chosen);
    onClose();
  };
  return (
    <Dialog title={t("Due date")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={() => choose(day || undefined)}>
        <DueField value={day} onChange={setDay} />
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
