/** A space's home page, shown when nothing is open: unread activity and suggested next steps. */
import { FileText, Hash, Table } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Failure } from "../../ui/failure.tsx";
import { mod } from "../../ui/keys.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useObservable } from "../../ui/observable.ts";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";
import { useNewNote } from "../notes/tree/new-note.ts";
import { WhileAway } from "../unread/while-away.tsx";
import { newList } from "../lists/new-list.ts";
import "./home.css";

export function Home() {
  const space = useSpace();
  const { go } = useAppNavigation();
  const name = useObservable(space.name);
  const channels = useObservable(space.chat.channels);
  const news = useObservable(space.chat.news);
  const waiting = useObservable(space.waitingForFirst);
  const { make, busy } = useNewNote();
  const mayWrite = useMayWrite();
  const makeList = (): void => newList(space, go);
  const first = channels.find((each) => !isArchivedOrLeft(each));
  return (
    <div className="home">
      <h1 className="home-title">
        <bdi>{name}</bdi>
      </h1>
      {news.length > 0 && (
        <Failure title={t("Recent activity could not be shown")}>
          <WhileAway />
        </Failure>
      )}
      <p className="home-lead">
        {waiting
          ? mayWrite
            ? t("Notes and channels appear here as soon as they arrive. You can start writing now.")
            : t("Notes and channels appear here as soon as they arrive.")
          : t("Choose a note or a channel in the sidebar, or find one with {keys}.", {
              keys: mod("K"),
            })}
      </p>
      <div className="home-actions">
        {mayWrite && (
          <Button icon={<FileText aria-hidden />} onPress={make} isBusy={busy}>
            {t("New note")}
          </Button>
        )}
        {mayWrite && (
          <Button icon={<Table aria-hidden />} onPress={makeList}>
            {t("New list")}
          </Button>
        )}
        {first !== undefined && (
          <Button
            icon={<Hash aria-hidden />}
            onPress={() => go({ kind: "channel", space: space.tag, channel: first.id })}
          >
            {t("Open {name}", { name: first.name })}
          </Button>
        )}
      </div>
    </div>
  );
}
