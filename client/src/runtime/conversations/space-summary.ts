/** Provides the name and unread count that the list of spaces shows. */
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceSummary } from "../../engine/api/app.ts";
import type { Space } from "../api/space.ts";

export function summaryOf(
  space: Pick<Space, "tag" | "name" | "channels" | "news">,
  conversations: { readonly unread: Observable<number> },
): Observable<SpaceSummary> {
  const { tag } = space;
  return derived(
    [space.name, space.channels, conversations.unread, space.news],
    (name, channels, inner, news) => ({
      tag,
      name,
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
