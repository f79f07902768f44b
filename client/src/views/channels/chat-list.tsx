/** The phone's list of chats, from all of the user's spaces or from the current one. */
import { type ReactNode, useCallback, useEffect, useRef } from "react";
import { Plus, SquarePen } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Place } from "../../model/places/place.ts";
import type { ChatList as OpenChatList } from "../../runtime/conversations/chat-list-api.ts";
import type { Space } from "../../engine/space.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMaybeObservable, useNow, useObservable, useShown } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { SpaceContext, useAppNavigation, useSpace } from "../common/app-context.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { ListFilter } from "../unread/space-filter.tsx";
import { ChatItem } from "./channel-item.tsx";
import { ArchivedChats } from "./channels-list.tsx";
import { ChatPreview, SpaceLabel } from "./chat-preview.tsx";
import { RequestList } from "./request-list.tsx";
import "./chat-list.css";

const close = (list: OpenChatList): void => list.close();

interface ChatListProps {
  readonly place: Place;
  /** Links that are shown above the chats. */
  readonly children: ReactNode;
}

export function ChatList({ place, children }: ChatListProps): ReactNode {
  const space = useSpace();
  const { app, show } = useAppNavigation();
  const isFiltered = place.kind === "space" && place.isFiltered === true;
  const inbox = useInboxSpaces();
  const spaces = isFiltered ? [space] : inbox;
  const scope = isFiltered ? "space" : "inbox";
  const opening = useOpen(
    useCallback(() => app.conversations.openList(space.tag, scope), [app, space, scope]),
    close,
  );
  const list = opening.kind === "open" ? opening.value : undefined;
  const page = useMaybeObservable(list?.page);
  const senders = useObservable(space.requests.senders);
  const mayWrite = useMayWrite();
  const nowMs = useNow(60_000);
  if (opening.kind === "failed") throw opening.error;
  const label = spaces.length > 1 && <SpaceLabel />;
  return (
    <section aria-label={t("Chats")} className="chats" aria-busy={page === undefined}>
      <div className="list-head">
        <h1 className="list-title">{t("Chats")}</h1>
        <span>
          <NewConversation spaces={[space, ...spaces.filter((other) => other !== space)]} />
          {mayWrite && (
            <IconButton label={t("New channel")} onPress={() => show({ kind: "new channel" })}>
              <Plus aria-hidden />
            </IconButton>
          )}
        </span>
      </div>
      <ListFilter list="channels" isFiltered={isFiltered} />
      <div className="chats-links">{children}</div>
      {senders.length > 0 && <RequestList requests={space.requests} />}
      <ul>
        {page?.rows.map((row) => {
          // The rows follow a moment later when a space goes away.
          const workspace = spaces.find(({ tag }) => tag === row.workspace);
          if (workspace === undefined) return null;
          return (
            <SpaceContext key={`${row.space} ${row.channel}`} value={workspace}>
              <ChatItem
                tag={row.space}
                id={row.channel}
                shown={row}
                conversation={row.conversation}
                isCurrent={false}
                preview={
                  <>
                    {label}
                    <ChatPreview row={row} nowMs={nowMs} />
                  </>
                }
              />
            </SpaceContext>
          );
        })}
        {page?.hasMore === false &&
          spaces.map((workspace) => (
            <SpaceContext key={workspace.tag} value={workspace}>
              <ArchivedChats place={place}>{label}</ArchivedChats>
            </SpaceContext>
          ))}
      </ul>
      {list && page?.hasMore && <More list={list} count={page.rows.length} />}
    </section>
  );
}

/** Starts a conversation in the first of `spaces` that has someone to talk to. */
function NewConversation({
  spaces: [space, next, ...others],
}: {
  readonly spaces: readonly [Space, ...Space[]];
}): ReactNode {
  const { show } = useAppNavigation();
  const isRemoved = useObservable(space.isRemoved);
  const isAlone = useShown(space.members, (members) => members.length < 2);
  if (isAlone || isRemoved)
    return next && <NewConversation key={next.tag} spaces={[next, ...others]} />;
  return (
    <IconButton
      label={t("New conversation")}
      onPress={() => show({ kind: "converse", conversation: undefined, audience: space.tag })}
    >
      <SquarePen aria-hidden />
    </IconButton>
  );
}

/** Loads more rows when it scrolls into view, or is still in view after `count` has grown. */
function More({ list, count }: { readonly list: OpenChatList; readonly count: number }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) list.loadMore();
    });
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, [list, count]);
  return (
    <div ref={box}>
      <Button look="quiet" wide onPress={() => list.loadMore()}>
        {t("Older chats")}
      </Button>
    </div>
  );
}
