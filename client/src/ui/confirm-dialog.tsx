/** A dialog that asks before one action, and stays open with an error if the action fails. */
import type { ReactNode } from "react";
import { t } from "../language/t.ts";
import { Button } from "./button.tsx";
import { Dialog } from "./dialog.tsx";
import { FormError } from "./form.tsx";
import { useAction } from "./use-action.ts";

interface ConfirmDialogProps {
  readonly title: string;
  /** The label of the confirming button. */
  readonly action: string;
  readonly look?: "danger" | "primary";
  readonly isDisabled?: boolean;
  readonly failureText?: string;
  /** The dialog closes when this resolves. */
  readonly onConfirm: () => Promise<unknown>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function ConfirmDialog({
  title,
  action,
  look = "danger",
  isDisabled = false,
  failureText = t("That could not be saved on this device. Please try again."),
  onConfirm,
  onClose,
  children,
}: ConfirmDialogProps): ReactNode {
  const { busy, failed, run } = useAction(() => onConfirm().then(onClose));
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-content">
        {children}
        {failed && <FormError>{failureText}</FormError>}
        <div className="dialog-actions">
          <Button startsFocused onPress={onClose}>
            {t("Cancel")}
          </Button>
          <Button look={look} isBusy={busy} isDisabled={isDisabled} onPress={run}>
            {action}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
