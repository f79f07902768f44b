import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import {
  MessageDialog,
  type MessageDialogProps,
  type MessageFormProps,
} from "../chat/message-dialog.tsx";
import { TaskForm } from "./task-form.tsx";

export function MessageTaskDialog(props: MessageDialogProps): ReactNode {
  return <MessageDialog {...props} title={t("Create task")} form={MessageTaskForm} />;
}

function MessageTaskForm(props: MessageFormProps): ReactNode {
  return <TaskForm from={props.from} source={props} onClose={props.onClose} />;
}
