/** The page that lists everything unread, in all of the user's spaces or in the current one. */
import { type ReactNode, useMemo } from "react";
import { Inbox } from "lucide-react";
import { t } from "../../language/t.ts";
import { placeOf } from "../../model/places/place.ts";
import { useSpace } from "../common/app-context.ts";
import { useInboxNews, useInboxSpaces } from "../common/use-inbox.ts";
import { ListFilter } from "./space-filter.tsx";
import { useObservable } from "../../ui/observable.ts";
import { pageNavigation } from "../../ui/page-navigation.ts";
import { NoteNewsList } from "./note-news-list.tsx";
import { useUnreadNotes } from "./use-unread-notes.ts";
import { NewsList } from "./while-away.tsx";

export function UnreadView(): ReactNode {
  const place = placeOf(useObservable(pageNavigation().screens).at(-1) ?? "");
  const isFiltered = place.kind === "space" && place.isFiltered === true;
  const space = useSpace();
  const name = useObservable(space.name);
  const inbox = useInboxSpaces();
  const spaces = useMemo(() => (isFiltered ? [space] : inbox), [isFiltered, space, inbox]);
  const hasMessages = useInboxNews(spaces).some(({ news }) => news.length > 0);
  const notes = useUnreadNotes(spaces);
  const isEmpty =
    !hasMessages && notes.every(({ state, lines }) => state === "current" && lines.length === 0);
  return (
    <>
      <header className="bar">
        <Inbox className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Unread")}</h1>
      </header>
      <div className="away-page" tabIndex={-1}>
        <ListFilter list="unread" isFiltered={isFiltered} />
        {isEmpty && (
          <p className="panel-quiet">
            {spaces.length < inbox.length
              ? t("Nothing is unread in {space}.", { space: name })
              : t("You’re all caught up. New messages and changes to notes will appear here.")}
          </p>
        )}
        {hasMessages && <NewsList spaces={spaces} />}
        <NoteNewsList all={notes} namesSpace={spaces.length > 1} />
      </div>
    </>
  );
}
