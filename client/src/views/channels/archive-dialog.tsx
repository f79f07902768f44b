/** Confirms archiving a channel, which applies to all members. */
import type { ReactNode } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { channelActions } from "./channel-gestures.ts";

interface ArchiveDialogProps {
  readonly channel: DocumentId;
  readonly isCurrent: boolean;
  readonly onClose: () => void;
}

export function ArchiveDialog({ channel, isCurrent, onClose }: ArchiveDialogProps): ReactNode {
  const space = useSpace();
  const navigation = useAppNavigation();
  const row = useObservable(space.chat.channels).find(({ id }) => id === channel);
  if (row === undefined) return null;
  return (
    <ConfirmDialog
      title={t("Archive {channel}?", { channel: `#${row.name}` })}
      action={t("Archive for everyone")}
      look="primary"
      onConfirm={async () => channelActions(navigation, space, row, isCurrent).archive?.(true)}
      onClose={onClose}
    >
      <p>
        {t(
          "It moves to Archived for every member, with its messages. To hide it only for yourself, leave it instead.",
        )}
      </p>
    </ConfirmDialog>
  );
}
