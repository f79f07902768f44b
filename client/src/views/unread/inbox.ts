/** Orders the mentions of the user and describes where each was written. */
import { t } from "../../language/t.ts";
import type { ChannelNews, ConversationRow, Mention } from "../../runtime/chat/api.ts";

/**
 * Sorts mentions oldest first, because reading one also marks its author's earlier messages as
 * read. Within a channel, they keep the channel's order whatever their timestamps.
 */
export function mentionsInOrder<News extends ChannelNews>(
  news: readonly News[],
): readonly (Mention & { readonly of: News })[] {
  return news
    .flatMap((of) => {
      let placeMs = 0;
      return of.mentions.map((mention) => {
        placeMs = Math.max(placeMs, mention.atMs);
        return { ...mention, of, placeMs };
      });
    })
    .sort((a, b) => a.placeMs - b.placeMs);
}

/** The text after the author's name: "to you" in a one-to-one conversation, named after them. */
export function mentionLocationText(
  name: string,
  conversation: Pick<ConversationRow, "kind" | "others" | "gone"> | undefined,
): string {
  if (conversation?.kind !== "direct") return t("in {channel}", { channel: name });
  const { others, gone } = conversation;
  return others.length + gone.length > 1
    ? t("in your conversation with {names}", { names: name })
    : t("to you");
}
