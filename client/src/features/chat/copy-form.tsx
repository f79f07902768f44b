/** Shared parts of the forms that copy a message somewhere else. */
import type { ReactNode } from "react";
import { Button } from "../../ui/button.tsx";
import { FormError } from "../../ui/form.tsx";
import type { MessageFormProps } from "./message-dialog.tsx";

interface Warnings {
  /** Given if the copy may reach people who cannot read the message. */
  readonly audience: string | false | undefined;
  /** Used if the message, or any new one in its channel, disappears. */
  readonly expiry: string;
}

/** What the user must confirm before copying. Empty if nothing. */
export function copyWarning(
  { place, from, message }: Omit<MessageFormProps, "onClose">,
  { audience, expiry }: Warnings,
): string {
  const channel = from.channels.get().find(({ id }) => id === place.channel);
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
          Cancel
        </Button>
        <Button submits look="primary" isBusy={isBusy} isDisabled={!isReady}>
          {children}
        </Button>
      </div>
    </>
  );
}
