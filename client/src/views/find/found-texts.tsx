/** Runs the full-text search as the user types, and renders its excerpts and limitations. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { Space } from "../../engine/space.ts";
import type { FoundTexts } from "../../runtime/search/api.ts";
import { searchSpaces, type SpacesSearch } from "../../runtime/api/search-spaces.ts";
import { marked } from "../../model/text/words.ts";
import { useSpace } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { formatNames } from "../../language/formatting.ts";
import { useBlocked } from "../common/moderating.tsx";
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

/**
 * Returns the latest result, possibly for an earlier query or other spaces. Undefined before the
 * first.
 * @param spaces must be stable. The current space if omitted.
 */
export function useFoundTexts(
  typed: string,
  spaces?: readonly Space[],
): (TextSearchResult & SpacesSearch) | undefined {
  const searched = useSpacesOrCurrent(spaces);
  const [result, setResult] = useState<TextSearchResult & SpacesSearch>();
  useEffect(() => {
    let isCancelled = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async (): Promise<void> => {
      const { words, found } = await searchSpaces(searched, typed);
      if (isCancelled) return;
      setResult({ typed, words, found });
      if (found?.isReading === true) timer = setTimeout(() => void ask(), askAgainAfterMs);
    };
    timer = setTimeout(() => void ask(), askAfterMs);
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [searched, typed]);
  return result;
}

function useSpacesOrCurrent(spaces: readonly Space[] | undefined): readonly Space[] {
  const current = useSpace();
  return useMemo(() => spaces ?? [current], [spaces, current]);
}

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

interface SearchLimitsProps {
  readonly found: (FoundTexts & { readonly failedSpaces?: readonly Space[] }) | undefined;
  /** The spaces that were searched. The current one if omitted. */
  readonly spaces?: readonly Space[];
}

/** Explains why results may be incomplete, and names the documents not fully searched. */
export function SearchLimits({ found, spaces }: SearchLimitsProps): ReactNode {
  const searched = useSpacesOrCurrent(spaces);
  const blocked = useBlocked(useSpace());
  if (found === undefined) {
    return <span>{t("Search is unavailable right now. Keep typing to try again.")}</span>;
  }
  const nameOf = (document: DocumentId): string[] =>
    searched.flatMap((space) => nameIn(space, document) ?? []);
  const names = found.partial.flatMap(nameOf);
  const failed = [
    ...(found.failedSpaces ?? []).map(({ name }) => name.get()),
    ...(found.failed ?? []).flatMap(nameOf),
  ];
  const hasBlocked =
    blocked.size > 0 &&
    searched.some((space) => space.people.authors().some(({ id }) => blocked.has(id)));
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
      {hasBlocked && (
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

function nameIn(space: Space, document: DocumentId): string | undefined {
  const conversation = space.conversations.rows.get().find((each) => each.channel === document);
  if (conversation !== undefined) return conversation.name;
  const channel = space.chat.channels.get().find(({ id }) => id === document);
  if (channel !== undefined) return `#${channel.name}`;
  const note = space.catalog.notes.get().find(({ id, trashed }) => id === document && !trashed);
  return note && shownTitle(note.title);
}
