/** Moderation in views: deletion by owners, announcement-only channels and blocking. */
import { type ReactNode, useState } from "react";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Message } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useObservable, useShown } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** Whether the user can moderate. False in a conversation, although everyone is an owner there. */
export function useMayModerate(): boolean {
  const space = useSpace();
  return useObservable(space.myRole) === "owner" && space.within === undefined;
}

export function useMayPost(channel: DocumentId): boolean {
  const space = useSpace();
  const role = useObservable(space.myRole);
  const isRestricted = useShown(space.chat.channels, (rows) =>
    rows.some(({ id, isAnnouncementOnly }) => id === channel && isAnnouncementOnly === true),
  );
  return role === "owner" || (role === "editor" && !isRestricted);
}

export const useBlocked = (space: Space): ReadonlyMap<MemberId, unknown> =>
  useObservable(space.people.blocked);

export function deletedText({ isRemovedByOwner }: Message, noun?: "Message" | "Comment"): string {
  if (noun === "Comment")
    return isRemovedByOwner ? t("Comment removed by an owner") : t("Comment deleted");
  return isRemovedByOwner ? t("Message removed by an owner") : t("Message deleted");
}

interface UnlessBlockedProps {
  readonly message: Message;
  /** The DOM id of the line that replaces the content. */
  readonly id?: string;
  readonly isStop?: boolean;
  readonly children: ReactNode;
}

/** Collapses a blocked member's message until the user asks for it. */
export function UnlessBlocked({
  message,
  id,
  isStop = true,
  children,
}: UnlessBlockedProps): ReactNode {
  const [isShown, setShown] = useState(false);
  if (message.isBlocked !== true || message.isDeleted) return children;
  return (
    <>
      <p className="message-marks" id={isShown ? undefined : id}>
        {t("Blocked message")}
        <BareButton
          className="message-edited message-stop"
          excludeFromTabOrder={!isStop}
          onPress={() => setShown(!isShown)}
        >
          {isShown ? t("Hide") : t("Show")}
        </BareButton>
      </p>
      {isShown && children}
    </>
  );
}
