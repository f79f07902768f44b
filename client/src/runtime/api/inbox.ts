/** Decides which spaces and unread chats belong to the inbox: *Chats*, *Unread* and search. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { derived, each, type Observable } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import type { ChannelNews } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";

/** The parts of a space that tell whether the user still takes part in its chats. */
export interface SpaceNews {
  readonly space: Space;
  readonly news: readonly ChannelNews[];
}

const hasSameItems = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, at) => item === b[at]);

/**
 * The user's spaces, in the order of `Engine.spaces`. A guest link's note, and a space that the user
 * has left, are included only while they are the `current` space. A space that removed the user
 * stays, because it can have unsent messages and its direct conversations continue.
 */
export function inboxSpaces<Listed extends Space>(
  app: Pick<Engine, "spaces"> & { space(tag: SpaceTag): Listed | undefined },
  current: SpaceTag,
): Observable<readonly Listed[]> {
  const all = derived(
    [app.spaces],
    (spaces) => spaces.flatMap(({ tag }) => app.space(tag) ?? []),
    hasSameItems,
  );
  const included = each(all, (space) =>
    derived([space.isLeftElsewhere, space.guestNote], (...reasons) =>
      space.tag === current || !reasons.some(Boolean) ? [space] : [],
    ),
  );
  return derived([included], (spaces) => spaces.flat(), hasSameItems);
}

/**
 * The unread chats and comments of each space. Of several spaces, it omits the chats whose messages
 * do not notify the user, as the spaces' unread counts do.
 */
export function inboxNews(spaces: readonly Space[]): Observable<readonly SpaceNews[]> {
  const newsOf = (space: Space): Observable<SpaceNews> =>
    derived(
      [space.chat.news, space.chat.channels, space.conversations.rows],
      (news, channels, conversations) => {
        const isWanted = ({ channel }: ChannelNews): boolean => {
          const row =
            channels.find(({ id }) => id === channel) ??
            conversations.find((conversation) => conversation.channel === channel);
          return row?.wanted !== 0;
        };
        return { space, news: spaces.length > 1 ? news.filter(isWanted) : news };
      },
    );
  return derived(spaces.map(newsOf), (...all) => all);
}
