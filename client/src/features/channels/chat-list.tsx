/** The phone's list of all chats, with the last message of each. */
import { type ReactNode, useCallback, useEffect, useRef } from "react";
import { Plus, SquarePen } from "lucide-react";
import { t } from "../../language/t.ts";
import { MessageLine } from "../common/message-line.tsx";
import type { Place } from "../../model/places/place.ts";
import type { ChatList as OpenChatList, ChatRow } from "../../runtime/api/chat-list.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { clockTime, formatTimeAgo, sameDay } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useMembers } from "../common/members.ts";
import { ChatItem } from "./channel-item.tsx";
import { ArchivedChats } from "./channels-list.tsx";
import { previewText } from "./preview-text.ts";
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
  const opening = useOpen(
    useCallback(() => app.openChatList(space.tag), [app, space]),
    close,
  );
  const list = opening.kind === "open" ? opening.value : undefined;
  const page = useMaybeObservable(list?.page);
  const senders = useMaybeObservable(space.requests?.senders) ?? [];
  const mayWrite = useMayWrite();
  const isRemoved = useObservable(space.isRemoved);
  const isAlone = useMembers().length < 2;
  const nowMs = useNow(60_000);
  if (opening.kind === "failed") throw opening.error;
  return (
    <section aria-label={t("Chats")} className="chats" aria-busy={page === undefined}>
      <div className="list-head">
        <h1 className="list-title">{t("Chats")}</h1>
        <span>
          {!isAlone && !isRemoved && (
            <IconButton
              label={t("New conversation")}
              onPress={() => show({ kind: "converse", conversation: undefined })}
            >
              <SquarePen aria-hidden />
            </IconButton>
          )}
          {mayWrite && (
            <IconButton label={t("New channel")} onPress={() => show({ kind: "new channel" })}>
              <Plus aria-hidden />
            </IconButton>
          )}
        </span>
      </div>
      <div className="chats-links">{children}</div>
      {space.requests && senders.length > 0 && <RequestList requests={space.requests} />}
      <ul>
        {page?.rows.map((row) => (
          <ChatItem
            key={row.channel}
            tag={row.space}
            id={row.channel}
            shown={row}
            conversation={row.conversation}
            isCurrent={false}
            preview={<Preview row={row} nowMs={nowMs} />}
          />
        ))}
        {page?.hasMore === false && <ArchivedChats place={place} />}
      </ul>
      {list && page?.hasMore && <More list={list} count={page.rows.length} />}
    </section>
  );
}

function Preview({ row, nowMs }: { readonly row: ChatRow; readonly nowMs: number }): ReactNode {
  const { last, conversation } = row;
  if (last === undefined) return <span className="truncated chat-preview">{t("No messages")}</span>;
  const isPair = conversation?.kind === "direct" && conversation.others.length === 1;
  const author = last.isMine ? t("You") : !isPair && last.authorName;
  return (
    <>
      <span className="chat-time">
        {sameDay(last.atMs, nowMs) ? clockTime(last.atMs) : formatTimeAgo(last.atMs, nowMs)}
      </span>
      <span className="truncated chat-preview">
        {author && (
          <>
            <bdi className="truncated chat-author">{author}</bdi>:{" "}
          </>
        )}
        <MessageLine className="truncated">{previewText(last)}</MessageLine>
      </span>
    </>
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
