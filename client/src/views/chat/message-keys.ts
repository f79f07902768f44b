/** The keyboard shortcuts of a focused message, in a channel or a thread. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { isDelete, letterOf } from "../../ui/keys.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useMayModerate, useMayPost } from "../common/moderating.tsx";
import { markUnread, mayChange, mayEdit, removeMessage, useConversing } from "../common/writing.ts";

/** A displayed message, with the channel that acts on it. */
export interface MessageInChannel {
  readonly channel: MessageChannel;
  readonly message: Message;
}

type MessageKeyHandler = (event: React.KeyboardEvent, target: MessageInChannel) => void;

/** Call the handler while the message itself has the focus, rather than a control inside it. */
export function useMessageKeys(id: DocumentId): MessageKeyHandler {
  const { write } = useConversing();
  const mayWrite = useMayWrite();
  const mayPost = useMayPost(id);
  const mayModerate = useMayModerate();
  return (event, { channel, message }) => {
    if (message.isDeleted || message.pending) return;
    const key = letterOf(event.nativeEvent);
    if (key === "u" && !message.isMine) markUnread(channel, message);
    else if (!mayWrite) return;
    else if (key === "r" && mayPost) write("answer", message);
    else if (key === "e" && mayPost && mayEdit(message)) write("edit", message);
    else if (isDelete(event.nativeEvent) && (mayChange(message) || mayModerate))
      removeMessage(channel, message);
    else return;
    event.preventDefault();
  };
}
