/** Marks a channel as read or unread without showing it. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { announce } from "../../ui/announce.tsx";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { openChannels } from "./open-channels.ts";
import { forgetPlace } from "./reading-place.ts";
import { type ChannelPart, openTimeline } from "../../runtime/conversations/api.ts";

/** Marks a channel, open or not, unread from the newest message by another member. */
export function markNewestUnread(
  space: Space,
  id: DocumentId,
  parts: readonly ChannelPart[] = [{ space, id }],
): void {
  inChannel(parts, id, async (channel) => {
    // The loaded range may be far back after a jump.
    if (channel.hasNewer.get()) await channel.toNewest();
    const newest = channel.messages
      .get()
      .findLast(({ isMine, isDeleted, pending }) => !isMine && !isDeleted && !pending);
    if (newest !== undefined) return channel.markUnread(newest.key);
    showNotice(
      channel.hasOlder.get()
        ? t("No one else has posted there lately.")
        : t("No one else has posted there yet."),
    );
  });
}

/**
 * Marks the whole channel read. Read marks are per writing device, so viewing the newest messages
 * does not cover devices that wrote only earlier ones.
 */
export function markAllRead(space: Space, id: DocumentId): void {
  inChannel([{ space, id }], id, async (channel) => {
    await channel.markAllRead();
    announce(t("Marked as read"));
  });
}

function inChannel(
  parts: readonly ChannelPart[],
  id: DocumentId,
  act: (channel: OpenChannel) => Promise<void>,
): void {
  forgetPlace(id);
  const opened = async () => {
    const shown = openChannels.get().find((each) => each.id === id);
    if (shown !== undefined) return act(shown);
    const channel = await openTimeline(parts);
    return act(channel).finally(() => channel.close());
  };
  attempt(opened(), t("That could not be saved."));
}
