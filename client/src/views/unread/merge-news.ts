import type { ChannelNews, ConversationRow } from "../../runtime/chat/api.ts";

/** Combines the unread summaries of duplicate conversations into one. Mentions stay separate. */
export function mergeNews(
  news: readonly ChannelNews[],
  conversations: readonly ConversationRow[],
): ChannelNews[] {
  const groups = Map.groupBy(
    news,
    ({ channel }) =>
      conversations.find((row) => row.channel === channel)?.parts?.[0]?.channel ?? channel,
  );
  return Array.from(groups.values(), (group) =>
    group.reduce((first, next) => ({
      ...first,
      count: first.count + next.count,
      isMore: first.isMore || next.isMore,
      authors: Array.from(
        Map.groupBy([...first.authors, ...next.authors], ({ member }) => member),
        ([member, shares]) => ({
          member,
          count: shares.reduce((sum, { count }) => sum + count, 0),
        }),
      ),
    })),
  );
}
