/** The list of what mentions this person: its order, where each was said, and what stays unread on the way to one. */
import type { Marking } from "../chat/sought-message.ts";
import type { ChannelNews, ConversationRow, Mention } from "../runtime/api/chat.ts";
import { stampOfName } from "../runtime/chat/message-views.ts";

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

/**
 * For who is led to the mention `message`. A mark covers all that its author wrote before, so what is seen behind an
 * earlier mention of theirs is marked only once that has been seen, too.
 */
export function markingPast(news: ChannelNews, message: string | undefined): Marking {
  const names = news.mentions.map((mention) => mention.message);
  const earlier = names.slice(0, Math.max(0, names.indexOf(message ?? "")));
  return (channel) => {
    const unseen = new Set(channel.id === news.channel ? earlier : []);
    // “Mark as read” covers them unseen.
    channel.firstUnread.subscribe(() => {
      if (channel.firstUnread.get() === undefined) unseen.clear();
    });
    const seen = new Set<string>();
    const isBehindUnseen = (key: string) => {
      const its = stampOfName(channel.nameOf(key) ?? "")?.id;
      return [...unseen].some((name) => {
        const id = stampOfName(name)?.id;
        return id !== undefined && id.replica === its?.replica && id.seq <= its.seq;
      });
    };
    return (key) => {
      unseen.delete(channel.nameOf(key) ?? "");
      for (const each of seen.add(key)) {
        if (isBehindUnseen(each)) continue;
        seen.delete(each);
        channel.markRead(each);
      }
    };
  };
}

/** Behind the name of who wrote. A direct conversation is called after that very person. */
export function whereWords(
  name: string,
  conversation: Pick<ConversationRow, "kind" | "others" | "gone"> | undefined,
): string {
  if (conversation?.kind !== "direct") return `in ${name}`;
  const { others, gone } = conversation;
  return others.length + gone.length > 1 ? `in your talk with ${name}` : "to you";
}
