/** Accepts requests for conversations, and opens duplicate conversations ("parts") as one. */
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import { MergedChannel } from "../api/merged-channel.ts";
import type { Engine } from "../../engine/engine.ts";
import type { OpenChannel } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";

export interface ConversationRequests {
  /** One item per waiting conversation. */
  readonly senders: Observable<readonly MemberId[]>;
  /** Joins the conversations that this member is offering now. */
  accept(sender: MemberId): Promise<void>;
}

export interface ChannelPart {
  readonly space: Space;
  readonly id: DocumentId;
}

/** The channel itself, followed by its duplicates if it is a merged conversation. Opens idle ones. */
export function partsOf(app: Pick<Engine, "space">, space: Space, id: DocumentId): ChannelPart[] {
  const others = space.conversation.get()?.parts?.flatMap((part) => {
    const other = app.space(part.space);
    return other === undefined || other === space ? [] : [{ space: other, id: part.channel }];
  });
  return [{ space, id }, ...(others ?? [])];
}

/** Like `SpaceChat.open`, with the messages of all parts. New messages go to the first. */
export function openTimeline(parts: readonly ChannelPart[]): Promise<OpenChannel> {
  const [only] = parts;
  if (only !== undefined && parts.length === 1) return only.space.chat.open(only.id);
  return MergedChannel.open(parts.map(({ space, id }) => space.chat.open(id)));
}
