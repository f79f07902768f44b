/** Shared parts of the forms that copy a message somewhere else. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { FormError } from "../../ui/form.tsx";
import type { MessageFormProps } from "./message-dialog.tsx";

interface Warnings {
  /** The warning to show if the copy may reach people who cannot read the original. */
  readonly audience: string | false | undefined;
  /** The warning to show if the message expires, or its channel has disappearing messages. */
  readonly expiry: string;
}

/** Returns the warning that the user must confirm before copying, or an empty string. */
export function copyWarning(
  { place, from, message }: Omit<MessageFormProps, "onClose">,
  { audience, expiry }: Warnings,
): string {
  const channel = from.chat.channels.get().find(({ id }) => id === place.channel);
  const disappears = message.expiresMs !== undefined || Boolean(channel?.stays?.days);
  return [audience, disappears && expiry].filter(Boolean).join(" ");
}

interface CopyActionsProps {
  readonly problem: string | undefined;
  readonly isBusy: boolean;
  readonly isReady: boolean;
  readonly onClose: () => void;
  readonly children: string;
}

export function CopyActions({
  problem,
  isBusy,
  isReady,
  onClose,
  children,
}: CopyActionsProps): ReactNode {
  return (
    <>
      <FormError>{problem}</FormError>
      <div className="dialog-actions">
        <Button look="quiet" onPress={onClose}>
          {t("Cancel")}
        </Button>
        <Button submits look="primary" isBusy={isBusy} isDisabled={!isReady}>
          {children}
        </Button>
      </div>
    </>
  );
}
