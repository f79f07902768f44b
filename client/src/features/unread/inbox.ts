/** The list of what mentions this person: its order, and where each was said. */
import type { ChannelNews, ConversationRow, Mention } from "../../runtime/api/chat.ts";

/**
 * Oldest first: one is not read before those that its author wrote earlier. So within a channel they keep its
 * order, whatever clocks said.
 */
export function mentionsInOrder(
  news: readonly ChannelNews[],
): readonly (Mention & { readonly of: ChannelNews })[] {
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

/** Behind the name of who wrote. A direct conversation is called after that very person. */
export function whereWords(
  name: string,
  conversation: Pick<ConversationRow, "kind" | "others" | "gone"> | undefined,
): string {
  if (conversation?.kind !== "direct") return `in ${name}`;
  const { others, gone } = conversation;
  return others.length + gone.length > 1 ? `in your conversation with ${name}` : "to you";
}
