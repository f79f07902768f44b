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
import { NewsList } from "./while-away.tsx";

export function UnreadView(): ReactNode {
  const place = placeOf(useObservable(pageNavigation().screens).at(-1) ?? "");
  const isFiltered = place.kind === "space" && place.isFiltered === true;
  const space = useSpace();
  const name = useObservable(space.name);
  const inbox = useInboxSpaces();
  const spaces = useMemo(() => (isFiltered ? [space] : inbox), [isFiltered, space, inbox]);
  const isEmpty = useInboxNews(spaces).every(({ news }) => news.length === 0);
  return (
    <>
      <header className="bar">
        <Inbox className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Unread")}</h1>
      </header>
      <div className="away-page">
        <ListFilter list="unread" isFiltered={isFiltered} />
        {isEmpty ? (
          <p className="panel-quiet">
            {spaces.length < inbox.length
              ? t("Nothing is unread in {space}.", { space: name })
              : t("You’re all caught up. New messages and mentions will appear here.")}
          </p>
        ) : (
          <NewsList spaces={spaces} />
        )}
      </div>
    </>
  );
}
