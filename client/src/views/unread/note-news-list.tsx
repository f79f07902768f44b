/** The section of *Unread* for the notes that others added, changed or trashed, newest first. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { useNow } from "../../ui/observable.ts";
import { linesAtOnce, markAsRead, NoteLine } from "./note-lines.tsx";
import type { AudienceNews } from "./use-unread-notes.ts";
import "./note-news-list.css";

interface NoteNewsListProps {
  readonly all: readonly AudienceNews[];
  readonly namesSpace: boolean;
}

/** The control that had the focus disappears with its line. */
const focusPage = (): void => focusWhenFree(() => document.querySelector(".away-page"));

export function NoteNewsList({ all, namesSpace }: NoteNewsListProps): ReactNode {
  const nowMs = useNow(60_000);
  const [shownCount, setShownCount] = useState(linesAtOnce);
  useEffect(() => {
    const stops = all.map(({ unread }) => unread?.watch());
    return () => stops.forEach((stop) => stop?.());
  }, [all]);
  const lines = all
    .flatMap((of) => of.lines.map((line) => ({ of, line })))
    .sort((a, b) => b.line.atMs - a.line.atMs);
  const hasFailed = all.some(({ state }) => state === "failed");
  if (lines.length === 0 && !hasFailed) return null;
  const dismissAll = (): void => {
    focusPage();
    for (const { unread, lines: its } of all) if (its.length > 0) markAsRead(unread?.dismissAll());
  };
  return (
    <section className="away-notes" aria-labelledby="away-notes">
      <div className="away-head">
        <h2 id="away-notes" className="away-title">
          {t("Changes to notes")}
        </h2>
        {lines.length > 0 && (
          <Button look="quiet" size="small" onPress={dismissAll}>
            {t("Mark all as read")}
          </Button>
        )}
      </div>
      {hasFailed && (
        <p className="panel-quiet">{t("Some notes could not be read. Reload to try again.")}</p>
      )}
      <ul>
        {lines.slice(0, shownCount).map(({ of, line }) => (
          <NoteLine
            key={`${of.space.tag} ${line.scope}`}
            of={of}
            line={line}
            nowMs={nowMs}
            namesSpace={namesSpace}
            onGone={focusPage}
          />
        ))}
      </ul>
      {lines.length > shownCount && (
        <Button look="quiet" size="small" onPress={() => setShownCount(shownCount * 4)}>
          {t("Show more ({count})", { count: lines.length - shownCount })}
        </Button>
      )}
    </section>
  );
}
