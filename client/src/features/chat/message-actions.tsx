/**
 * The toolbar of a message: reactions, reply, and a menu with the other actions. It appears on the
 * hovered or focused message, so a tap reveals it on touch screens.
 */
import { useMemo } from "react";
import {
  Copy,
  CornerDownLeft,
  Ellipsis,
  Info,
  MessageSquareDot,
  MessagesSquare,
  Pencil,
  Pin,
  PinOff,
  Reply,
  Trash2,
} from "lucide-react";
import { bareEmoji } from "@skein/shared/crdt/op/amendment.ts";
import { t } from "../../language/t.ts";
import type { Message, MessageChannel } from "../../runtime/api/chat.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useObservable } from "../../ui/observable.ts";
import { Menu, type MenuEntry } from "../../ui/menu.tsx";
import { Toolbar } from "../../ui/toolbar.tsx";
import { EmojiPanel } from "./emoji-panel.tsx";
import { emojiSetting, frequentEmoji, rememberEmoji } from "./frequent-emoji.ts";
import {
  markUnread,
  mayChange,
  mayEdit,
  removeMessage,
  showThread,
  useConversing,
} from "../common/writing.ts";
import { useSharingActions } from "./sharing-actions.tsx";
import { useMayModerate, useMayPost } from "../common/moderating.tsx";
import "./message-actions.css";

export interface MessageActionsProps {
  readonly channel: MessageChannel;
  readonly message: Message;
  /** Reports whether a menu or picker is open, in which case the toolbar must stay mounted. */
  readonly onOpenChange: (isOpen: boolean) => void;
}

export function MessageActions({ channel, message, onOpenChange }: MessageActionsProps) {
  const app = useApp();
  const { setSide } = useAppNavigation();
  const { write, seek, isThread } = useConversing();
  const mayWrite = useMayWrite();
  const frequent = frequentEmoji(useObservable(useMemo(() => emojiSetting(app), [app])));
  const sharing = useSharingActions(channel, message);
  const mayModerate = useMayModerate();
  const mayPost = useMayPost(channel.id);
  const react = (emoji: string) => {
    const isGiven = message.reactions.some(
      (each) => bareEmoji(each.emoji) === bareEmoji(emoji) && each.isMine,
    );
    attempt(channel.react(message.key, emoji, !isGiven), t("The reaction could not be saved."));
    attempt(rememberEmoji(app, emoji), t("Your recent emoji could not be saved."));
  };
  const ownEntries: MenuEntry[] = [
    ...(mayPost && mayEdit(message)
      ? [
          {
            id: "edit",
            label: t("Edit"),
            icon: <Pencil aria-hidden />,
            onAction: () => write("edit", message),
          },
        ]
      : []),
    {
      id: "delete",
      label: t("Delete"),
      icon: <Trash2 aria-hidden />,
      isDangerous: true,
      onAction: () => removeMessage(channel, message),
    },
  ];
  const others: MenuEntry[] = [
    {
      id: "unread",
      label: t("Mark unread"),
      icon: <MessageSquareDot aria-hidden />,
      onAction: () => markUnread(channel, message),
    },
    ...(mayModerate ? ownEntries.filter(({ id }) => id === "delete") : []),
  ];
  const pin: MenuEntry = {
    id: "pin",
    label: message.isPinned ? t("Unpin") : t("Pin"),
    icon: message.isPinned ? <PinOff aria-hidden /> : <Pin aria-hidden />,
    onAction: () =>
      attempt(channel.pin(message.key, !message.isPinned), t("The pin could not be saved.")),
  };
  const hasThread = message.answers !== undefined || message.answered > 0;
  const thread: MenuEntry = {
    id: "thread",
    label: hasThread ? t("View thread") : t("Reply in thread"),
    icon: <MessagesSquare aria-hidden />,
    onAction: () => showThread(channel, message.key, setSide),
  };
  const inChannel: MenuEntry = {
    id: "channel",
    label: t("Go to this message"),
    icon: <CornerDownLeft aria-hidden />,
    onAction: () => seek(message.key),
  };
  const commonEntries: MenuEntry[] = [
    ...(mayPost ? [pin] : []),
    ...(message.text === ""
      ? []
      : [
          {
            id: "copy",
            label: t("Copy text"),
            icon: <Copy aria-hidden />,
            onAction: () =>
              attempt(
                navigator.clipboard.writeText(message.text),
                t("The text could not be copied."),
              ),
          },
        ]),
    ...sharing,
    ...(isThread ? [inChannel] : hasThread || mayPost ? [thread] : []),
    {
      id: "info",
      label: t("Message info"),
      icon: <Info aria-hidden />,
      onAction: () => setSide({ kind: "message", message: message.key }),
    },
  ];
  return (
    <Toolbar className="message-actions" label={t("Message actions")}>
      {mayWrite &&
        frequent.map((emoji) => (
          <BareButton
            key={emoji}
            className="icon-button message-emoji"
            aria-label={t("React with {emoji}", { emoji })}
            onPress={() => react(emoji)}
          >
            {emoji}
          </BareButton>
        ))}
      {mayWrite && (
        <>
          <EmojiPanel label={t("Other reactions")} onPick={react} onOpenChange={onOpenChange} />
          {mayPost && (
            <IconButton label={t("Reply")} keys="R" onPress={() => write("answer", message)}>
              <Reply aria-hidden />
            </IconButton>
          )}
        </>
      )}
      <Menu
        label={t("More actions")}
        placement="bottom end"
        onOpenChange={onOpenChange}
        groups={[
          commonEntries,
          !message.isMine ? others : mayWrite && mayChange(message) ? ownEntries : [],
        ]}
      >
        <IconButton label={t("More actions")}>
          <Ellipsis aria-hidden />
        </IconButton>
      </Menu>
    </Toolbar>
  );
}
