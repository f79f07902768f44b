/** A channel or a conversation in the lists. */
import { BellOff, Hash, Lock, Pin, Users } from "lucide-react";
import type { ChannelRow, ConversationRow } from "../../runtime/api/chat.ts";
import { SpaceContext, useApp, useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { ChannelMenu, useChannelGestures } from "./channel-menu.tsx";
import { pathOf, type Place } from "../../model/places/place.ts";
import { Unread } from "../unread/unread.tsx";

export function ConversationIcon({ row }: { readonly row: ConversationRow }) {
  const [first, ...more] = row.others;
  if (row.kind === "private") return <Lock className="bar-icon" aria-hidden />;
  if (first === undefined || more.length > 0) return <Users className="bar-icon" aria-hidden />;
  return <Avatar id={first.id} name={first.name} size={20} />;
}

/** It has a space of its own, in which its menu works as in any other. */
export function ConversationItem({
  row,
  place,
}: {
  readonly row: ConversationRow;
  readonly place: Place;
}) {
  const space = useApp().space(row.space);
  const [channel] = useMaybeObservable(space?.channels) ?? [];
  if (space === undefined || channel === undefined) return null;
  return (
    <SpaceContext value={space}>
      <ChannelItem channel={channel} place={place} />
    </SpaceContext>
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
  const { id, name, unread, wanted, pinned, notify } = channel;
  const isCurrent = place.kind === "channel" && place.channel === id;
  const { describe, archive } = useChannelGestures(channel, isCurrent);
  return (
    <li className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "channel", space: space.tag, channel: id })}`}
        {...(isCurrent && { "aria-current": "page" as const })}
        onKeyDown={({ key, repeat }) => {
          if (key === "F2") describe();
          else if (key === "Delete" && !repeat) archive?.();
        }}
      >
        {conversation === undefined ? (
          <Hash aria-hidden />
        ) : (
          <ConversationIcon row={conversation} />
        )}
        <bdi className={`row-label${wanted > 0 ? " row-unread" : ""}`}>{name}</bdi>
        {conversation?.kind === "private" && <span className="visually-hidden">, private</span>}
        {pinned && <Pin className="row-sign" aria-hidden />}
        {pinned && <span className="visually-hidden">, pinned</span>}
        {notify === "none" && <BellOff className="row-sign" aria-hidden />}
        {notify === "none" && <span className="visually-hidden">, muted</span>}
        <Unread count={unread} isQuiet={wanted === 0} />
      </a>
      <ChannelMenu channel={channel} isCurrent={isCurrent} inRow />
    </li>
  );
}
