/** A dialog whose form copies a message somewhere else. */
import { type ComponentType, type ReactNode, useCallback } from "react";
import { t } from "../../language/t.ts";
import type { MessagePlace } from "../../model/settings/bookmarks.ts";
import type { Message, OpenThread } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { useIsArriving } from "../common/use-is-arriving.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useAppNavigation } from "../common/app-context.ts";

export interface MessageDialogProps {
  readonly place: MessagePlace;
  readonly onClose: () => void;
}

export interface MessageFormProps extends MessageDialogProps {
  readonly from: Space;
  readonly message: Message;
}

interface Props extends MessageDialogProps {
  readonly title: string;
  readonly form: ComponentType<MessageFormProps>;
}

const close = (thread: OpenThread | undefined): void => thread?.close();

export function MessageDialog({ place, onClose, title, form: MessageForm }: Props): ReactNode {
  const from = useAppNavigation().app.space(place.space);
  // The thread is live, so a message that is deleted or expires meanwhile is not copied.
  const open = useCallback(
    async () => from?.chat.openThread(place.channel, place.message),
    [from, place],
  );
  const opening = useOpen(open, close);
  const thread = opening.kind === "open" ? opening.value : undefined;
  const message = useMaybeObservable(thread?.messages)?.find(
    ({ key, isDeleted }) => !isDeleted && thread?.nameOf(key) === place.message,
  );
  const isArriving = useIsArriving();
  if (opening.kind === "opening") return null;
  return (
    <Dialog title={title} onClose={onClose}>
      {from && message ? (
        <MessageForm place={place} from={from} message={message} onClose={onClose} />
      ) : (
        <p className="dialog-content">
          {isArriving
            ? t("That message has not arrived yet.")
            : t("This message is no longer available.")}
        </p>
      )}
    </Dialog>
  );
}
