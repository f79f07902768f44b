/** Reads the message that represents a channel in the chat list. */
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { Message } from "../chat/api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { ChannelAmendments } from "./channel-amendments.ts";
import { MessageViews, rowOf } from "./message-views.ts";

const searchedMax = 200;

export interface LastMessage {
  readonly message: Message;
  readonly stored: StoredMessage;
}

export interface ChannelEnd {
  readonly last?: LastMessage;
  /** Whether there is no `last`, but a message by a blocked member. */
  readonly hasOnlyBlocked: boolean;
}

/**
 * Skips messages that are deleted, expired or by a blocked member, and those of others that were
 * refused. `atMs` is never after the message's arrival, so that a wrong clock cannot hold a chat at
 * the top.
 * @param hidden the names of messages that are about to be deleted.
 */
export async function readLast(
  core: SpaceCore,
  channel: DocumentId,
  hidden: Observable<ReadonlySet<string>> = new Cell(new Set<string>()),
): Promise<ChannelEnd> {
  const { queries, privacy } = core.device;
  await Promise.all([core.ready, privacy.known(core.tag)]);
  const amendments = new ChannelAmendments(core, channel);
  const views = new MessageViews(core, amendments, hidden);
  let hasOnlyBlocked = false;
  for (const limit of [1, searchedMax]) {
    const { messages, hasMore } = await queries.messagesBefore(core.tag, channel, undefined, limit);
    await amendments.readScattered(messages);
    for (const stored of messages.toReversed()) {
      const [message] = views.standing([views.of(rowOf(stored))]);
      if (!message || message.isDeleted) continue;
      if (message.isBlocked) {
        hasOnlyBlocked = true;
        continue;
      }
      const atMs = Math.min(message.atMs, stored.appliedAtMs);
      return { last: { message: { ...message, atMs }, stored }, hasOnlyBlocked: false };
    }
    if (!hasMore) break;
  }
  return { hasOnlyBlocked };
}
