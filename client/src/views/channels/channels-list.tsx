/** The list of a space's channels, with unread counts. */
import type { ReactNode } from "react";
import { Archive, Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { IconButton } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useObservable } from "../../ui/observable.ts";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";
import { ChannelItem, ConversationItem, isPinned } from "./channel-item.tsx";
import { pathOf } from "../../model/places/place.ts";
import { Unread } from "../unread/unread.tsx";
import { ListTitle } from "../common/list-title.tsx";
import type { ListProps } from "../common/list-props.ts";

export function ChannelsList({ place, heading = false }: ListProps) {
  const space = useSpace();
  const { show } = useAppNavigation();
  const channels = useObservable(space.chat.channels);
  const conversations = useObservable(space.conversations.rows).filter((row) => !row.isDuplicate);
  const listed = [
    ...channels.map((channel) => ({
      ...channel,
      item: <ChannelItem key={channel.id} channel={channel} place={place} />,
    })),
    ...conversations
      .filter(({ kind }) => kind === "private")
      .map((row) => ({
        ...row,
        item: <ConversationItem key={row.space} row={row} place={place} />,
      })),
  ];
  const mayWrite = useMayWrite();
  return (
    <section aria-label={t("Channels")} className="chat-section">
      <div className="list-head">
        <ListTitle section="channels" heading={heading}>
          {t("Channels")}
        </ListTitle>
        {mayWrite && (
          <IconButton label={t("New channel")} onPress={() => show({ kind: "new channel" })}>
            <Plus aria-hidden />
          </IconButton>
        )}
      </div>
      <ul>
        {listed
          .filter((each) => !isArchivedOrLeft(each))
          .toSorted((a, b) => Number(isPinned(b)) - Number(isPinned(a)))
          .map(({ item }) => item)}
        <ArchivedChats place={place} />
      </ul>
    </section>
  );
}

/** `children` follow the label. */
export function ArchivedChats({
  place,
  children,
}: ListProps & { readonly children?: ReactNode }): ReactNode {
  const space = useSpace();
  const conversations = useObservable(space.conversations.rows).filter((row) => !row.isDuplicate);
  const archived = [...useObservable(space.chat.channels), ...conversations].filter(
    isArchivedOrLeft,
  );
  if (archived.length === 0) return null;
  return (
    <li className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "space", space: space.tag, list: "archive" })}`}
        {...(place.kind === "space" &&
          place.list === "archive" && { "aria-current": "page" as const })}
      >
        <Archive aria-hidden />
        <span className="row-label">{t("Archived")}</span>
        {children}
        <Unread
          count={archived.reduce((sum, { unread }) => sum + unread, 0)}
          isQuiet={archived.every(({ wanted }) => wanted === 0)}
        />
      </a>
    </li>
  );
}
