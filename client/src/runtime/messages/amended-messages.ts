/** Combines stored messages with their amendments: edits, deletions and reactions. */
import type { Delivered } from "@skein/shared/crdt/crdt.ts";
import { AmendedMessage, amendedAt, type Amendment } from "@skein/shared/crdt/op/amendment.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { authorsIn } from "./channel-amendments.ts";
import { expiresMs } from "./message-views.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/**
 * Omits messages that an announcement-only channel refuses, and expired ones even if they are not
 * erased yet.
 * @param messages must be consecutive in the channel.
 */
export async function amendedMessages(
  core: SpaceCore,
  channel: DocumentId,
  messages: readonly Message[],
): Promise<AmendedMessage[]> {
  const [first, last] = [messages[0], messages.at(-1)];
  if (first === undefined || last === undefined) return [];
  const { device, tag } = core;
  const all = await device.queries.amendments(tag, channel, first.lamport, last.lamport);
  const byTime = Map.groupBy<number, Delivered<Amendment>>(all, amendedAt);
  const authors = authorsIn(core, channel);
  const nowMs = device.env.clock.now();
  return messages
    .filter((message) => !core.rules.isRefused(channel, message))
    .map((message) => new AmendedMessage(message, byTime.get(message.lamport) ?? [], authors))
    .filter((amended) => (expiresMs(core, amended) ?? Infinity) > nowMs);
}

/** The message's current text. */
export const textOf = (amended: AmendedMessage): string => amended.versions.at(-1)?.text ?? "";
