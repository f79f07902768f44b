/**
 * Summarises unread messages: first the mentions of the user, then the count and authors for each
 * channel. Each line links to its first unread message.
 */
import { useEffect, useMemo, type ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { SpaceContext, useSpace } from "../common/app-context.ts";
import { useInboxNews } from "../common/use-inbox.ts";
import { useNow } from "../../ui/observable.ts";
import { mentionsInOrder } from "./inbox.ts";
import { mergeNews } from "./merge-news.ts";
import { MentionLine, SummaryLine } from "./news-lines.tsx";
import "./while-away.css";

/** Only this many of the oldest mentions are listed. The rest are found in their channels. */
const mentionsMax = 50;

/** The summary of the current space. */
export function WhileAway(): ReactNode {
  const space = useSpace();
  return <NewsList spaces={useMemo(() => [space], [space])} />;
}

/** `spaces` must be stable. */
export function NewsList({ spaces }: { readonly spaces: readonly Space[] }): ReactNode {
  const all = useInboxNews(spaces);
  const nowMs = useNow(60_000);
  useEffect(() => {
    const stops = spaces.map((space) => space.chat.watchNews());
    return () => stops.forEach((stop) => stop());
  }, [spaces]);
  const namesSpace = spaces.length > 1;
  const mentions = mentionsInOrder(
    all.flatMap(({ space, news }) => news.map((each) => ({ ...each, space }))),
  );
  const summaries = all.flatMap(({ space, news }) =>
    mergeNews(news, space.conversations.rows.get())
      // An assignment is stored as a comment, but is listed only as a mention.
      .filter((each) => each.count > each.mentions.filter(({ isTask }) => isTask).length)
      .map((each) => ({ ...each, space })),
  );
  return (
    <div className="away">
      {mentions.length > 0 && (
        <section aria-labelledby="away-mentions">
          <h2 id="away-mentions" className="away-title">
            {t("Mentions of you")}
          </h2>
          <ul>
            {mentions.slice(0, mentionsMax).map(({ of, ...mention }) => (
              <SpaceContext
                key={`${of.space.tag} ${of.channel} ${mention.message}`}
                value={of.space}
              >
                <MentionLine of={of} mention={mention} nowMs={nowMs} namesSpace={namesSpace} />
              </SpaceContext>
            ))}
          </ul>
          {mentions.length > mentionsMax && (
            <p className="text-aside">
              {t("{count, plural, one {# more} other {# more}} in the channels below.", {
                count: mentions.length - mentionsMax,
              })}
            </p>
          )}
        </section>
      )}
      <section aria-labelledby="away-channels" hidden={summaries.length === 0}>
        <h2 id="away-channels" className="away-title">
          {t("While you were away")}
        </h2>
        <ul>
          {summaries.map((of) => (
            <SpaceContext key={`${of.space.tag} ${of.channel}`} value={of.space}>
              <SummaryLine of={of} namesSpace={namesSpace} />
            </SpaceContext>
          ))}
        </ul>
      </section>
    </div>
  );
}
