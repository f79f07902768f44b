/** The views' interface to one list of channels and conversations. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { ChannelRow, ConversationRow, Message, Receipt } from "../chat/api.ts";

/** The chats of one space, or of all spaces in the inbox (inbox.ts). */
export type ChatScope = "space" | "inbox";

export interface ChatRow extends Pick<ChannelRow, "name" | "unread" | "wanted" | "pinned"> {
  /** The space that lists it. For a conversation, `space` is its own. */
  readonly workspace?: SpaceTag;
  readonly space: SpaceTag;
  readonly channel: DocumentId;
  readonly conversation: ConversationRow | undefined;
  /** The newest message that is not deleted, expired or by a blocked member. */
  readonly last: Message | undefined;
  /** Whether there is no `last`, but a message by a blocked member. */
  readonly hasOnlyBlocked?: boolean;
  /** The receipt of `last`, if the user wrote it and it is waiting or could not be sent. */
  readonly unsent?: Receipt | undefined;
  /** The text and attachments in the chat's message field, on this device. */
  readonly draft?: Pick<Message, "text" | "files"> | undefined;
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
