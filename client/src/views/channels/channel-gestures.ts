/** The actions on a channel, shared by its menu and its keyboard shortcuts. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { levelKey, levelValue, type NotifyLevel } from "../../model/settings/notify-settings.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace, useAppNavigation, type AppNavigation } from "../common/app-context.ts";
import { chatListPlace } from "../common/chat-list-place.ts";
import { restoreChannel } from "../common/restore-channel.ts";
import { focusChannels } from "./focus-channels.ts";

/** Identifies a channel by ids, since getting its `Space` would load an unloaded conversation. */
export interface ChannelTarget {
  readonly tag: SpaceTag;
  readonly id: DocumentId;
  readonly isCurrent: boolean;
}

/** Whether the user may pin and archive. In a conversation that is personal, so always allowed. */
export const mayMoveIn = ({ myRole, within }: Space): boolean =>
  myRole.get() !== "reader" || within !== undefined;

/** In an announcement-only channel, only owners change the name, topic, retention and position. */
export const isLockedFor = ({ myRole }: Space, { isAnnouncementOnly }: ChannelRow): boolean =>
  isAnnouncementOnly === true && myRole.get() !== "owner";

export interface ChannelActions {
  readonly describe: () => void;
  readonly pin: () => void;
  /**
   * Asks first if it applies to everyone. Undefined for the general channel, which cannot be
   * archived, and for an archived channel.
   */
  readonly archive: ((isConfirmed?: boolean) => void) | undefined;
  readonly bringBack: () => void;
  /** Hides it for this user. Undefined for *general*, and conversations (left for good). */
  readonly leave: (() => void) | undefined;
}

export function useChannelActions(channel: ChannelRow, isCurrent: boolean): ChannelActions {
  const space = useSpace();
  // Re-render when the role changes, because the actions depend on it.
  useObservable(space.myRole);
  return channelActions(useAppNavigation(), space, channel, isCurrent);
}

export function channelActions(
  { app, go, show }: AppNavigation,
  space: Space,
  channel: ChannelRow,
  isCurrent: boolean,
): ChannelActions {
  const { id, name, pinned, archived, general, notify } = channel;
  const { tag, within } = space;
  const toList = () => {
    if (isCurrent) go(chatListPlace(app, within ?? tag));
    focusChannels(id);
  };
  const setLevel = (level: NotifyLevel) =>
    attempt(app.setSetting(levelKey(tag, id), levelValue(level)), t("That could not be saved."));
  const setArchived = (isArchived: boolean) =>
    attempt(space.chat.archive(id, isArchived), t("The channel could not be moved. Try again."));
  const mayWrite = space.myRole.get() !== "reader" && !isLockedFor(space, channel);
  const mayMove = mayMoveIn(space) && !isLockedFor(space, channel);
  const isGeneral = general && within === undefined;
  return {
    describe: () => {
      if (mayWrite) show({ kind: "channel", space: tag, channel: id });
    },
    pin: () =>
      attempt(space.chat.pin(id, !pinned), t("The channel could not be moved. Try again.")),
    bringBack: () =>
      attempt(restoreChannel(app, space, id), t("The channel could not be restored. Try again.")),
    archive:
      isGeneral || archived || !mayMove
        ? undefined
        : (isConfirmed) => {
            if (within === undefined && isConfirmed !== true)
              return show({ kind: "archive channel", space: tag, channel: id, isCurrent });
            setArchived(true);
            toList();
            showNotice(
              within === undefined
                ? t("{channel} was archived for everyone.", { channel: `#${name}` })
                : t("{conversation} was archived for you only.", { conversation: name }),
              { label: t("Undo"), run: () => setArchived(false) },
            );
          },
    leave:
      general || archived || within !== undefined || notify === "left"
        ? undefined
        : () => {
            setLevel("left");
            toList();
            showNotice(
              t("You left {channel}. You can rejoin it from Archived.", { channel: `#${name}` }),
              {
                label: t("Undo"),
                run: () => setLevel(notify),
              },
            );
          },
  };
}
