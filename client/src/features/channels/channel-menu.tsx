/**
 * What can be done with a channel, and its menu, in the list and in its own bar. A conversation is the one
 * channel of a space of its own, and has the same.
 */
import {
  CalendarDays,
  CheckCheck,
  Archive,
  ArchiveRestore,
  LogOut,
  MessageSquareDot,
  MoreHorizontal,
  Paperclip,
  Pencil,
  Pin,
  PinOff,
  Timer,
  UserPlus,
} from "lucide-react";
import { markAllRead, markNewestUnread } from "../common/writing.ts";
import type { ChannelRow } from "../../runtime/api/chat.ts";
import { levelKey, levelValue, type NotifyLevel } from "../../model/settings/notify-settings.ts";
import { useSpace, useWays } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Menu, type MenuEntry } from "../../ui/menu.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useNotifyEntries } from "./channel-notify.tsx";
import { bringBack } from "../common/bring-back.ts";
import { focusChannels } from "./focus-channels.ts";

export interface ChannelMenuProps {
  readonly channel: ChannelRow;
  readonly isCurrent: boolean;
  /** In the list, where it shows when it is wanted. */
  readonly inRow?: boolean;
}

export function ChannelMenu({ channel, isCurrent, inRow = false }: ChannelMenuProps) {
  const space = useSpace();
  const { go, show, setSide } = useWays();
  const conversation = useObservable(space.conversation);
  const { id, name, unread, pinned, archived } = channel;
  const { describe, pin, archive, bringBack, leave } = useChannelGestures(channel, isCurrent);
  const notify = useNotifyEntries(channel);
  const called = conversation === undefined ? `#${name}` : name;
  const entry = (label: string, icon: MenuEntry["icon"], onAction: () => void): MenuEntry => ({
    ...{ id: label, label, icon, onAction },
  });
  const isDirect = conversation?.kind === "direct";
  const mayWrite = useMayWrite();
  const mayMove = useMayMove();
  return (
    <Menu
      label={`Options for ${called}`}
      placement="bottom end"
      groups={[
        [
          entry("Jump to date", <CalendarDays aria-hidden />, () =>
            show({ kind: "day", space: space.tag, channel: id }),
          ),
          entry("Files", <Paperclip aria-hidden />, () => {
            if (!isCurrent) go({ kind: "channel", space: space.tag, channel: id });
            setSide({ kind: "files", channel: id });
          }),
          unread > 0
            ? entry("Mark as read", <CheckCheck aria-hidden />, () => markAllRead(space, id))
            : entry("Mark unread", <MessageSquareDot aria-hidden />, () =>
                markNewestUnread(space, id),
              ),
        ],
        mayWrite
          ? [
              entry(isDirect ? "Topic" : "Name and topic", <Pencil aria-hidden />, describe),
              entry("Disappearing messages", <Timer aria-hidden />, () =>
                show({ kind: "stays", space: space.tag, channel: id }),
              ),
              ...(conversation?.kind === "private"
                ? [
                    entry("Add members", <UserPlus aria-hidden />, () =>
                      show({ kind: "converse", conversation: space.tag }),
                    ),
                  ]
                : []),
            ]
          : [],
        mayMove && !archived
          ? [
              pinned
                ? entry("Unpin", <PinOff aria-hidden />, pin)
                : entry("Pin to the top", <Pin aria-hidden />, pin),
            ]
          : [],
        // People may go on writing in one that is archived.
        notify,
        [
          ...(archived && mayMove
            ? [entry("Restore", <ArchiveRestore aria-hidden />, bringBack)]
            : []),
          ...(archive ? [entry("Archive", <Archive aria-hidden />, archive)] : []),
          ...(leave ? [entry("Leave", <LogOut aria-hidden />, leave)] : []),
          ...(conversation === undefined
            ? []
            : [
                {
                  ...entry("Leave", <LogOut aria-hidden />, () =>
                    show({ kind: "leave", conversation: space.tag }),
                  ),
                  isDangerous: true,
                },
              ]),
        ],
      ]}
    >
      <BareButton
        className={inRow ? "icon-button row-menu" : "icon-button"}
        aria-label={`Options for ${called}`}
      >
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Menu>
  );
}

/** A conversation is pinned and archived in this person's list alone. */
function useMayMove(): boolean {
  const { within } = useSpace();
  return useMayWrite() || within !== undefined;
}

export interface ChannelGestures {
  readonly describe: () => void;
  readonly pin: () => void;
  /** Undefined for the first channel, which stays, and for one that is archived. */
  readonly archive: (() => void) | undefined;
  readonly bringBack: () => void;
  /** For this person alone. Undefined for the first channel, and for conversations, which are left for good. */
  readonly leave: (() => void) | undefined;
}

export function useChannelGestures(
  { id, name, pinned, archived, general, notify }: ChannelRow,
  isCurrent: boolean,
): ChannelGestures {
  const space = useSpace();
  const { app, go, show } = useWays();
  const { tag, within } = space;
  const toList = () => {
    if (isCurrent) go({ kind: "space", space: within ?? tag, list: "channels" });
    focusChannels(id);
  };
  const setLevel = (level: NotifyLevel) =>
    attempt(app.setSetting(levelKey(tag, id), levelValue(level)), "That could not be saved.");
  const put = (away: boolean) =>
    attempt(space.archiveChannel(id, away), "The channel could not be moved. Try again.");
  const mayWrite = useMayWrite();
  const mayMove = useMayMove();
  const stays = general && within === undefined;
  return {
    describe: () => {
      if (mayWrite) show({ kind: "channel", space: tag, channel: id });
    },
    pin: () => attempt(space.pinChannel(id, !pinned), "The channel could not be moved. Try again."),
    bringBack: () =>
      attempt(bringBack(app, space, id), "The channel could not be restored. Try again."),
    archive:
      stays || archived || !mayMove
        ? undefined
        : () => {
            put(true);
            toList();
            tell(
              within === undefined
                ? `#${name} was archived for everyone.`
                : `${name} was archived for you only.`,
              { label: "Undo", run: () => put(false) },
            );
          },
    leave:
      general || archived || within !== undefined || notify === "left"
        ? undefined
        : () => {
            setLevel("left");
            toList();
            tell(`You left #${name}. You can rejoin it from Archived.`, {
              label: "Undo",
              run: () => setLevel(notify),
            });
          },
  };
}
