/**
 * The toolbar of a message: reactions, reply, and a menu with the other actions. It appears on the
 * hovered or focused message, so a tap reveals it on touch screens.
 */
import type { ReactNode } from "react";
import { Ellipsis, Reply } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { IconButton } from "../../ui/button.tsx";
import { Menu } from "../../ui/menu.tsx";
import { Toolbar } from "../../ui/toolbar.tsx";
import { ReactionButtons } from "./reaction-buttons.tsx";
import { useMessageActions } from "./use-message-actions.tsx";
import "./message-actions.css";

export interface MessageActionsProps {
  readonly channel: MessageChannel;
  readonly message: Message;
  /** Reports whether a menu or picker is open, in which case the toolbar must stay mounted. */
  readonly onOpenChange: (isOpen: boolean) => void;
}

export function MessageActions({ channel, message, onOpenChange }: MessageActionsProps): ReactNode {
  const { frequent, react, reply, groups } = useMessageActions(channel, message);
  return (
    <Toolbar className="message-actions" label={t("Message actions")}>
      {react && <ReactionButtons frequent={frequent} onPick={react} onOpenChange={onOpenChange} />}
      {reply && (
        <IconButton label={t("Reply")} keys="R" onPress={reply}>
          <Reply aria-hidden />
        </IconButton>
      )}
      <Menu
        label={t("More actions")}
        placement="bottom end"
        onOpenChange={onOpenChange}
        groups={groups}
      >
        <IconButton label={t("More actions")}>
          <Ellipsis aria-hidden />
        </IconButton>
      </Menu>
    </Toolbar>
  );
}
