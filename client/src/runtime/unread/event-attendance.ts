/** A notice also alerts a member whose answer its author had not received yet. */
import { bareEmoji, type Statement } from "@skein/shared/crdt/op/amendment.ts";
import { countedReactions, pollIn } from "@skein/shared/chat/poll.ts";
import { noticeIn } from "../../model/chat/statements.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { stampOfName } from "../chat/api.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { findMessage } from "../messages/find-message.ts";

/** Whether the statement is about a card on which the user answered Going or Maybe. */
export async function concernsMe(
  core: SpaceCore,
  statement: Statement | undefined,
): Promise<boolean> {
  const { channel, message = "" } = noticeIn(statement)?.card ?? {};
  const stamp = stampOfName(message);
  const stored = channel && stamp && (await findMessage(core, core.device.queries, channel, stamp));
  const [card] = channel && stored ? await amendedMessages(core, channel, [stored]) : [];
  if (card === undefined) return false;
  const attending = (pollIn(card)?.options ?? []).slice(0, 2).map(({ emoji }) => bareEmoji(emoji));
  return countedReactions(card, authorsIn(core)).some(
    ({ emoji, members }) => attending.includes(bareEmoji(emoji)) && members.includes(core.me),
  );
}
