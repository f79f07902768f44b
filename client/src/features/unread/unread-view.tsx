/** The page that lists everything unread in a space. */
import { Inbox } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace } from "../common/app-context.ts";
import { useObservable } from "../../ui/observable.ts";
import { WhileAway } from "./while-away.tsx";

export function UnreadView() {
  const news = useObservable(useSpace().news);
  return (
    <>
      <header className="bar">
        <Inbox className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Unread")}</h1>
      </header>
      <div className="away-page">
        {news.length === 0 ? (
          <p className="panel-quiet">
            {t("You’re all caught up. New messages and mentions will appear here.")}
          </p>
        ) : (
          <WhileAway />
        )}
      </div>
    </>
  );
}
