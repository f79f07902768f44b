/** What the user can do with a message, for its toolbar and for the sheet that a long press opens. */
import { useMemo } from "react";
import {
  Copy,
  CornerDownLeft,
  Info,
  MessageSquareDot,
  MessagesSquare,
  Pencil,
  Pin,
  PinOff,
  Trash2,
} from "lucide-react";
import { bareEmoji } from "@skein/shared/crdt/op/amendment.ts";
import { t } from "../../language/t.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useObservable } from "../../ui/observable.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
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

interface AvailableActions {
  /** The emoji to offer first. */
  readonly frequent: readonly string[];
  /** Adds or removes a reaction. Undefined if the user cannot write. */
  readonly react: ((emoji: string) => void) | undefined;
  /** Undefined if the user cannot post. */
  readonly reply: (() => void) | undefined;
  readonly groups: readonly (readonly MenuEntry[])[];
}

export function useMessageActions(channel: MessageChannel, message: Message): AvailableActions {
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
  return {
    frequent,
    react: mayWrite ? react : undefined,
    reply: mayWrite && mayPost ? () => write("answer", message) : undefined,
    groups: [
      commonEntries,
      !message.isMine ? others : mayWrite && mayChange(message) ? ownEntries : [],
    ],
  };
}
