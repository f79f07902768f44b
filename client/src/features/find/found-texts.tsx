/** Runs the full-text search as the user types, and renders its excerpts and limitations. */
import { useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { FoundTexts, Space } from "../../runtime/api/space.ts";
import { type Names, textQuery } from "../../model/search/text-query.ts";
import { marked } from "../../model/text/words.ts";
import { useSpace } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { useObservable } from "../../ui/observable.ts";
import { formatNames } from "../../model/text/formatting.ts";
import { useBlocked } from "../common/moderating.tsx";
import { noteAudiences } from "../../runtime/api/audiences.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";

/** The debounce delay. */
const askAfterMs = 60;
const askAgainAfterMs = 400;

export interface TextSearchResult {
  readonly typed: string;
  /** The search terms without filters such as `from:`. */
  readonly words: string;
  /** Undefined if the search failed. */
  readonly found: FoundTexts | undefined;
}

/** Returns the latest result, possibly for an earlier query. Undefined before the first. */
export function useFoundTexts(typed: string): TextSearchResult | undefined {
  const space = useSpace();
  const [result, setResult] = useState<TextSearchResult>();
  useEffect(() => {
    let isCancelled = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async () => {
      const query = textQuery(typed, namesIn(space));
      const found = await space.search(query).catch(() => undefined);
      if (isCancelled) return;
      setResult({ typed, words: query.words, found });
      if (found?.isReading === true) timer = setTimeout(() => void ask(), askAgainAfterMs);
    };
    timer = setTimeout(() => void ask(), askAfterMs);
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [space, typed]);
  return result;
}

const namesIn = (space: Space): Names => ({
  members: space.authors(),
  documents: [
    ...space.channels.get(),
    ...space.conversations.get().map(({ channel, name }) => ({ id: channel, name })),
    ...noteAudiences(space)
      .get()
      .flatMap((one) => one.space.notes.get())
      .map(({ id, title, tags }) => ({ id, name: title, tags })),
  ],
});

/** One line of a result, with the matches highlighted. */
export function Excerpt({ text, typed }: { readonly text: string; readonly typed: string }) {
  return (
    <bdi className="find-excerpt truncated">
      {marked(withOrderedDigits(text), typed).map((segment, at) =>
        // Segments have no id, so their position is the key.
        segment.isMatch ? (
          <mark key={at}>{segment.text}</mark>
        ) : (
          <span key={at}>{segment.text}</span>
        ),
      )}
    </bdi>
  );
}

/** Explains why results may be incomplete, and names the documents not fully searched. */
export function SearchLimits({ found }: { readonly found: FoundTexts | undefined }) {
  const space = useSpace();
  const channels = useObservable(space.channels);
  const notes = useObservable(space.notes);
  const conversations = useObservable(space.conversations);
  const blocked = useBlocked(space);
  if (found === undefined) {
    return <span>{t("Search is unavailable right now. Keep typing to try again.")}</span>;
  }
  const nameOf = (document: DocumentId): string[] => {
    const conversation = conversations.find((each) => each.channel === document);
    if (conversation !== undefined) return [conversation.name];
    const channel = channels.find(({ id }) => id === document);
    if (channel !== undefined) return [`#${channel.name}`];
    const note = notes.find(({ id, trashed }) => id === document && !trashed);
    return note === undefined ? [] : [shownTitle(note.title)];
  };
  const names = found.partial.flatMap(nameOf);
  const failed = found.failed?.flatMap(nameOf) ?? [];
  return (
    <>
      {found.isCut && (
        <span>
          {rich("There may be more results. Add a word, or {in}, {from} or {before}.", {
            in: <code dir="ltr">in:</code>,
            from: <code dir="ltr">from:</code>,
            before: <code dir="ltr">before:</code>,
          })}
        </span>
      )}
      {found.isReading && (
        <span>
          {t("Still indexing messages and notes.")}{" "}
          <progress className="find-progress" aria-label={t("Indexing")} value={found.progress} />
        </span>
      )}
      {failed.length > 0 && (
        <span>
          {t("{titles} cannot be searched right now. Keep typing to try again.", {
            titles: formatNames(failed),
          })}
        </span>
      )}
      {blocked.size > 0 && space.authors().some(({ id }) => blocked.has(id)) && (
        <span>{t("Messages and conversations hidden by blocking are not searched.")}</span>
      )}
      {names.length > 0 && (
        <span>
          {t("Part of {titles} is still syncing and was not searched.", {
            titles: formatNames(names),
          })}
        </span>
      )}
    </>
  );
}

/** @public Former names, for programs written against earlier releases. */
export type { TextSearchResult as Answer };
