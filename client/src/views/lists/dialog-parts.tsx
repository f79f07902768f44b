/** What the dialogs of a list share. */
import { type ReactNode, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Column } from "../../model/lists/list.ts";
import { IconButton } from "../../ui/button.tsx";
import { SubmitAction } from "../../ui/dialog-actions.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import type { ChoiceProps } from "../../ui/field.tsx";
import { Form } from "../../ui/form.tsx";
import { columnLabel } from "./labels.ts";
import "./dialogs.css";

interface FormDialogProps {
  readonly title: string;
  readonly action?: string;
  /** The dialog stays open if this resolves with false. */
  readonly onSave: () => Promise<boolean> | void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function FormDialog({
  title,
  action = t("Save"),
  onSave,
  onClose,
  children,
}: FormDialogProps): ReactNode {
  const [isBusy, setBusy] = useState(false);
  const submit = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    if ((await onSave()) === false) setBusy(false);
    else onClose();
  };
  return (
    <Dialog title={title} size="wide" onClose={onClose}>
      <Form className="dialog-content" onSubmit={() => void submit()}>
        {children}
        <SubmitAction isBusy={isBusy}>{action}</SubmitAction>
      </Form>
    </Dialog>
  );
}

/** One filter, sort order or choice, with a button that removes it. */
export function RemovableLine(props: {
  readonly onRemove: () => void;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <div className="base-form-line">
      <div>{props.children}</div>
      <IconButton label={t("Remove")} onPress={props.onRemove}>
        <X aria-hidden />
      </IconButton>
    </div>
  );
}

export const columnOptions = (columns: readonly Column[]): ChoiceProps<string>["options"] =>
  columns.map((column) => ({ value: column.id, label: columnLabel(column) }));
