/** Reads the message that represents a channel in the chat list. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { Message } from "../api/chat.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { ChannelAmendments } from "./channel-amendments.ts";
import { MessageViews, rowOf } from "./message-views.ts";

const searchedMax = 200;

/**
 * Skips messages that are deleted, expired, refused or by a blocked member. `atMs` is never after
 * the message's arrival, so that a wrong clock cannot hold a chat at the top.
 * @param hidden the names of messages that are about to be deleted.
 */
export async function readLastMessage(
  core: SpaceCore,
  channel: DocumentId,
  hidden: Observable<ReadonlySet<string>> = new Cell(new Set<string>()),
): Promise<Message | undefined> {
  const { models, privacy } = core.device;
  await Promise.all([core.ready, privacy.known(core.tag)]);
  const amendments = new ChannelAmendments(core, channel);
  const views = new MessageViews(core, amendments, hidden);
  for (const limit of [1, searchedMax]) {
    const { messages, hasMore } = await models.messagesBefore(core.tag, channel, undefined, limit);
    await amendments.readScattered(messages);
    for (const stored of messages.toReversed()) {
      const [message] = views.standing([views.of(rowOf(stored))]);
      if (!message || message.isDeleted || message.isBlocked || message.isRefused) continue;
      return { ...message, atMs: Math.min(message.atMs, stored.appliedAtMs) };
    }
    if (!hasMore) break;
  }
  return undefined;
}
