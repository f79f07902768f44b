/** The open menu of a channel or conversation. */
import {
  CalendarDays,
  CheckCheck,
  Archive,
  ArchiveRestore,
  Download,
  FilePlus2,
  LogOut,
  MessageSquareDot,
  Folder,
  Pencil,
  Timer,
  UserPlus,
} from "lucide-react";
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import type { MenuEntry, Opened } from "../../ui/menu.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { MenuPopover } from "../../ui/popovers.tsx";
import { SpaceContext, useApp, useSpace, useAppNavigation } from "../common/app-context.ts";
import { useMayPost } from "../common/moderating.tsx";
import { markAllRead, markNewestUnread } from "../common/channel-marks.ts";
import {
  type ChannelTarget,
  isLockedFor,
  mayMoveIn,
  useChannelActions,
} from "./channel-gestures.ts";
import { useNotifyEntries } from "./channel-notify.tsx";
import { useAnnouncementEntries } from "./announcement-entries.tsx";
import { useOrderEntries } from "./order-entries.tsx";
import { usePinEntries } from "./pin-entries.tsx";
import { useParts } from "../common/use-parts.ts";
import { newNoteFor } from "../common/fresh-note.ts";

interface PopoverProps extends Opened {
  readonly label: string;
  readonly isCurrent: boolean;
}

export function ChannelPopover({ tag, id, ...popover }: ChannelTarget & PopoverProps): ReactNode {
  const space = useApp().space(tag);
  const channel = useMaybeObservable(space?.chat.channels)?.find((each) => each.id === id);
  return (
    <SpaceContext value={space}>
      {channel && <Entries channel={channel} {...popover} />}
    </SpaceContext>
  );
}

function Entries({
  channel,
  isCurrent,
  ...popover
}: PopoverProps & { readonly channel: ChannelRow }): ReactNode {
  const space = useSpace();
  const ways = useAppNavigation();
  const { go, show, setSide } = ways;
  const conversation = useObservable(space.conversation);
  const { id, unread, archived } = channel;
  const { describe, archive, bringBack, leave } = useChannelActions(channel, isCurrent);
  const parts = useParts(id);
  const notify = useNotifyEntries(channel);
  const announcements = useAnnouncementEntries(channel);
  const entry = (label: string, icon: MenuEntry["icon"], onAction: () => void): MenuEntry => ({
    id: label,
    label,
    icon,
    onAction,
  });
  const pins = usePinEntries(channel, isCurrent);
  const order = useOrderEntries(channel);
  const isDirect = conversation?.kind === "direct";
  const mayChange = useMayPost(id);
  const mayMove = mayMoveIn(space) && !isLockedFor(space, channel);
  return (
    <MenuPopover
      {...popover}
      placement="bottom end"
      groups={[
        [
          entry(t("Jump to date"), <CalendarDays aria-hidden />, () =>
            show({ kind: "day", space: space.tag, channel: id }),
          ),
          entry(t("Files"), <Folder aria-hidden />, () => {
            if (!isCurrent) go({ kind: "channel", space: space.tag, channel: id });
            setSide({ kind: "files", channel: id });
          }),
          unread > 0
            ? entry(t("Mark as read"), <CheckCheck aria-hidden />, () =>
                parts.forEach((part) => markAllRead(part.space, part.id)),
              )
            : entry(t("Mark unread"), <MessageSquareDot aria-hidden />, () =>
                markNewestUnread(space, id, parts),
              ),
        ],
        mayChange
          ? [
              entry(isDirect ? t("Topic") : t("Name and topic"), <Pencil aria-hidden />, describe),
              entry(t("Disappearing messages"), <Timer aria-hidden />, () =>
                show({ kind: "stays", space: space.tag, channel: id }),
              ),
              ...announcements,
              ...(conversation === undefined
                ? []
                : [
                    entry(t("New note for these members"), <FilePlus2 aria-hidden />, () =>
                      newNoteFor(ways, space.tag),
                    ),
                  ]),
              ...(conversation?.kind === "private"
                ? [
                    entry(t("Add members"), <UserPlus aria-hidden />, () =>
                      show({ kind: "converse", conversation: space.tag }),
                    ),
                  ]
                : []),
            ]
          : [],
        pins,
        order,
        // Archived channels keep these entries, because members can still post there.
        notify,
        [
          ...(archived && mayMove
            ? [entry(t("Restore"), <ArchiveRestore aria-hidden />, bringBack)]
            : []),
          ...(archive
            ? [
                entry(
                  conversation ? t("Archive for me") : t("Archive for everyone"),
                  <Archive aria-hidden />,
                  archive,
                ),
              ]
            : []),
          ...(leave ? [entry(t("Leave"), <LogOut aria-hidden />, leave)] : []),
          ...(conversation === undefined
            ? []
            : [
                entry(t("Export"), <Download aria-hidden />, () =>
                  show({ kind: "export", conversation: space.tag }),
                ),
                {
                  ...entry(t("Leave"), <LogOut aria-hidden />, () =>
                    show({ kind: "leave", conversation: space.tag }),
                  ),
                  isDangerous: true,
                },
              ]),
        ],
      ]}
    />
  );
}
