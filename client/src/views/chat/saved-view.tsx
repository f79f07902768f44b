/** The page of saved messages. */
import { type ReactNode, useCallback } from "react";
import { Bookmark, BookmarkX } from "lucide-react";
import { t } from "../../language/t.ts";
import { withByline } from "../../model/chat/byline.ts";
import { useIsArriving } from "../common/use-is-arriving.ts";
import { MessageLine } from "../common/message-line.tsx";
import { bookmarkKey } from "../../model/settings/bookmarks.ts";
import type { SavedList } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { ReminderTime } from "../reminders/reminder-time.tsx";
import { mentionLocationText } from "../unread/inbox.ts";
import { excerpt, textOrFileNames } from "./message-quote.tsx";
import "../unread/while-away.css";
import "./saved-view.css";

const close = (list: SavedList | undefined): void => list?.close();

export function SavedView(): ReactNode {
  const { app, go } = useAppNavigation();
  const space = useSpace();
  const channels = useObservable(space.chat.channels);
  const conversations = useObservable(space.conversations.rows);
  const nowMs = useNow(60_000);
  const isArriving = useIsArriving();
  const open = useCallback(async () => app.openSaved(space.tag), [app, space]);
  const list = useOpen(open, close);
  const rows = useMaybeObservable(list.kind === "open" ? list.value?.rows : undefined);
  if (list.kind === "failed") throw list.error;
  const where = (channel: string): string => {
    const row = conversations.find((each) => each.channel === channel);
    return mentionLocationText(
      row?.name ?? `#${channels.find(({ id }) => id === channel)?.name ?? ""}`,
      row,
    );
  };
  return (
    <>
      <header className="bar">
        <Bookmark className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Saved", { context: "list of bookmarked messages" })}</h1>
      </header>
      <div className="away-page">
        {rows?.length === 0 && (
          <p className="panel-quiet">
            {isArriving
              ? t("Messages are still arriving. Stay connected to receive them.")
              : t(
                  "No saved messages. Choose “Save for later” in a message’s menu. Messages that are deleted or disappear leave this list.",
                )}
          </p>
        )}
        <ul aria-label={t("Saved messages")}>
          {rows?.map(({ place, message }) => (
            <li key={bookmarkKey(place)} className="saved-row">
              <BareButton className="away-line" onPress={() => go({ kind: "channel", ...place })}>
                <Avatar id={message.author} name={message.authorName} size={24} />
                <span className="away-words">
                  <span className="text-aside">
                    <bdi className="away-name">{withByline(message).authorName}</bdi>{" "}
                    <bdi>{where(place.channel)}</bdi>, {formatDateTime(message.atMs, nowMs)}
                  </span>
                  <MessageLine className="away-excerpt">
                    {excerpt(textOrFileNames(withByline(message)))}
                  </MessageLine>
                  <ReminderTime place={place} nowMs={nowMs} />
                </span>
              </BareButton>
              <IconButton
                label={t("Remove from Saved")}
                onPress={() =>
                  attempt(app.setSetting(bookmarkKey(place), ""), t("It could not be removed."))
                }
              >
                <BookmarkX aria-hidden />
              </IconButton>
            </li>
          ))}
        </ul>
      </div>
    </>
  );
}
