/** The link to the Unread page, with the number of unread mentions in all spaces. */
import { Inbox } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace } from "../common/app-context.ts";
import { useInboxNews, useInboxSpaces } from "../common/use-inbox.ts";
import { markedNotes } from "../common/marked-notes.ts";
import { useObservable } from "../../ui/observable.ts";
import { pathOf, type Place } from "../../model/places/place.ts";

export function UnreadLink({ place }: { readonly place: Place }) {
  const space = useSpace();
  const news = useInboxNews(useInboxSpaces()).flatMap((each) => each.news);
  const mentions = news.reduce((sum, each) => sum + each.mentions.length, 0);
  const hasNews = useObservable(markedNotes).size > 0 || news.length > 0;
  const isCurrent = place.kind === "space" && place.list === "unread";
  return (
    <div className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "space", space: space.tag, list: "unread" })}`}
        {...(isCurrent && { "aria-current": "page" as const })}
      >
        <Inbox aria-hidden />
        <span className={`row-label${hasNews ? " row-unread" : ""}`}>{t("Unread")}</span>
        {mentions > 0 && (
          <span className="row-count">
            @{mentions > 99 ? "99+" : mentions}
            <span className="visually-hidden">
              {" "}
              {t("{count, plural, one {mentions of you} other {mentions of you}}", {
                count: mentions,
              })}
            </span>
          </span>
        )}
      </a>
    </div>
  );
}
