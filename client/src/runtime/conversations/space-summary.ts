/** Provides the name and unread count that the list of spaces shows. */
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceSummary } from "../../engine/api/app.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceChat } from "./space-chat.ts";

export function summaryOf(
  { tag, name, conversations }: Space,
  chat: SpaceChat,
): Observable<SpaceSummary> {
  return derived(
    [name, chat.channels, conversations.unread, chat.news],
    (current, channels, inner, news) => ({
      tag,
      name: current,
      unread:
        channels.reduce((sum, { wanted }) => sum + wanted, inner) +
        news.reduce(
          (sum, { note, conversation, mentions }) =>
            sum + (note && !conversation ? mentions.length : 0),
          0,
        ),
    }),
    sameValue,
  );
}
