/**
 * Summarizes a channel's unread messages for views: how many, by whom, and which mention the user.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { assignedTask } from "../../model/chat/assignment.ts";
import { eventMessageOf, translateEventMessage } from "../../model/chat/event-messages.ts";
import { everybody, everyone } from "../../model/chat/inlines.ts";
import { messagePlainText } from "../../model/chat/markdown.ts";
import { excerptAt } from "../../model/text/words.ts";
import type { ChannelNews } from "../chat/api.ts";
import { newsIn } from "./new-messages.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { UnreadQuery } from "./unread-messages.ts";

export interface UnreadSummary {
  /** Undefined if nothing is unread. */
  readonly news: ChannelNews | undefined;
  /**
   * Entries that were found not to be new. Merging this into the read mark saves checking them
   * again.
   */
  readonly before: VersionVector;
}

export async function channelNews(
  core: SpaceCore,
  channel: DocumentId,
  mark: VersionVector,
  looking: UnreadQuery & { readonly readAhead?: readonly string[] },
): Promise<UnreadSummary> {
  const { messages: uncovered, coming, before } = await newsIn(core, channel, mark, looking);
  // "Mark unread" overrides all reading.
  const read = new Set(looking.from === undefined ? looking.readAhead : []);
  const messages = uncovered.filter(({ message }) => !read.has(message));
  const count = messages.length + coming;
  if (count === 0) return { news: undefined, before };
  const counts = new Map<MemberId | undefined, number>();
  for (const { author } of messages) counts.set(author, (counts.get(author) ?? 0) + 1);
  const authors = [...counts]
    .map(([member, of]) => ({ member, count: of }))
    .sort((a, b) => b.count - a.count);
  const mine = core.nameOf(core.me);
  const mentions = messages
    .filter(({ namesMe }) => namesMe)
    .map(({ message, author, text, stored, isStatement }) => ({
      message,
      author,
      atMs: shownMs(stored.timeMs),
      excerpt:
        isStatement || eventMessageOf(text)?.news
          ? // A notice is shown whole, without its line of mentions.
            messagePlainText(translateEventMessage(text).split("\n", 1).join())
          : excerptWith(messagePlainText(assignedTask(text) ?? text), mine),
      ...(assignedTask(text) !== undefined && { isTask: true }),
    }));
  const isMore = uncovered.length >= looking.countMax;
  const first = messages[0]?.message;
  return { news: { channel, count, isMore, authors, mentions, first }, before };
}

/** An excerpt around the mention of the user, or of everyone. */
function excerptWith(text: string, name: string): string {
  const places = [name, everybody, everyone].map((each) =>
    text.toLowerCase().indexOf(`@${each.toLowerCase()}`),
  );
  return excerptAt(text, places.find((at) => at >= 0) ?? 0);
}
