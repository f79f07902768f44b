/** The views' interface to one list of a space's channels and conversations. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { ChannelRow, ConversationRow, Message } from "./chat.ts";

export interface ChatRow extends Pick<ChannelRow, "name" | "unread" | "wanted" | "pinned"> {
  readonly space: SpaceTag;
  readonly channel: DocumentId;
  readonly conversation: ConversationRow | undefined;
  /** The newest message that is not deleted, expired or by a blocked member. */
  readonly last: Message | undefined;
}

export interface ChatPage {
  /** Pinned chats first, then by their last message. Archived and left ones are omitted. */
  readonly rows: readonly ChatRow[];
  readonly hasMore: boolean;
}

export interface ChatList {
  /** Undefined until the first rows are read. */
  readonly page: Observable<ChatPage | undefined>;
  loadMore(): void;
  close(): void;
}
