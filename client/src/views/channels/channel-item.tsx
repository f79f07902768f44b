/** The sidebar row of a channel or conversation. */
import { BellOff, Hash, Lock, Pin, Users } from "lucide-react";
import { memo, type ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { ChannelRow, ConversationRow } from "../../runtime/chat/api.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { CallSign } from "../calls/call-entry.tsx";
import { Avatar } from "../../ui/avatar.tsx";
import { useObservable, useShown } from "../../ui/observable.ts";
import { levelKey, levelOf } from "../../model/settings/notify-settings.ts";
import type { ChannelTarget } from "./channel-gestures.ts";
import { ChannelOptions } from "./channel-options.tsx";
import { pathOf, type Place } from "../../model/places/place.ts";
import { Unread } from "../unread/unread.tsx";
import { channelActions } from "./channel-gestures.ts";

export function ConversationIcon({
  row,
  size = 20,
}: {
  readonly row: ConversationRow;
  readonly size?: 20 | 36;
}) {
  const [first, ...more] = row.others;
  if (row.kind === "private") return <Lock className="bar-icon" aria-hidden />;
  if (first === undefined || more.length > 0) return <Users className="bar-icon" aria-hidden />;
  return <Avatar id={first.id} name={first.name} size={size} />;
}

/** Uses only the summary row, so that rendering does not load the conversation. */
export function ConversationItem({
  row,
  place,
}: {
  readonly row: ConversationRow;
  readonly place: Place;
}) {
  const { space: tag, channel: id } = row;
  return (
    <ChatItem
      tag={tag}
      id={id}
      shown={row}
      conversation={row}
      isCurrent={(row.parts ?? [row]).some(({ channel }) => isAt(place, channel))}
    />
  );
}

export function ChannelItem({
  channel,
  place,
}: {
  readonly channel: ChannelRow;
  readonly place: Place;
}) {
  const space = useSpace();
  const conversation = useObservable(space.conversation);
  const { id } = channel;
  return (
    <ChatItem
      id={id}
      conversation={conversation}
      tag={space.tag}
      shown={channel}
      isCurrent={isAt(place, id)}
    />
  );
}

/** Whether a chat is pinned for everyone or by the user. */
export const isPinned = (row: Pick<ChannelRow, "pinned" | "isPinnedForMe">): boolean =>
  row.pinned || row.isPinnedForMe === true;

const isAt = (place: Place, id: ChannelRow["id"]): boolean =>
  place.kind === "channel" && place.channel === id;

interface ChatItemProps extends ChannelTarget {
  readonly shown: Pick<ChannelRow, "name" | "unread" | "wanted" | "pinned" | "isPinnedForMe">;
  readonly conversation: ConversationRow | undefined;
  /** The last message and its time, on phones. */
  readonly preview?: ReactNode;
}

export const ChatItem = memo(function ChatItem({
  shown,
  conversation,
  preview,
  ...target
}: ChatItemProps): ReactNode {
  const ways = useAppNavigation();
  const { tag, id, isCurrent } = target;
  const notify = levelOf(useObservable(ways.app.setting(levelKey(tag, id))));
  const hasCall = useShown(ways.app.chatsWithCall, (channels) => channels.includes(id));
  const { name, unread, wanted } = shown;
  const pinned = isPinned(shown);
  const act = (gesture: "describe" | "archive"): void => {
    const space = ways.app.space(tag);
    const channel = space?.chat.channels.get().find((each) => each.id === id);
    if (space && channel) channelActions(ways, space, channel, isCurrent)[gesture]?.();
  };
  return (
    <li className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "channel", space: tag, channel: id })}`}
        {...(isCurrent && { "aria-current": "page" as const })}
        onKeyDown={({ key, repeat }) => {
          const gesture = key === "F2" ? "describe" : key === "Delete" && !repeat && "archive";
          if (gesture) act(gesture);
        }}
      >
        {conversation === undefined ? (
          <Hash aria-hidden />
        ) : (
          <ConversationIcon row={conversation} size={preview ? 36 : 20} />
        )}
        <bdi className={`row-label${wanted > 0 ? " row-unread" : ""}`}>{name}</bdi>
        {conversation?.kind === "private" && (
          <span className="visually-hidden">, {t("private")}</span>
        )}
        {hasCall && <CallSign />}
        {pinned && <Pin className="row-sign" aria-hidden />}
        {pinned && <span className="visually-hidden">, {t("pinned")}</span>}
        {notify === "none" && <BellOff className="row-sign" aria-hidden />}
        {notify === "none" && <span className="visually-hidden">, {t("muted")}</span>}
        {preview}
        <Unread count={unread} isQuiet={wanted === 0} />
      </a>
      <ChannelOptions {...target} called={conversation === undefined ? `#${name}` : name} inRow />
    </li>
  );
});
