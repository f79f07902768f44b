/** Finds the user's notices that nobody saw, because their channel had become announcement-only. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { EventNotice } from "../../model/chat/event-notice.ts";
import { noticeIn } from "../../model/chat/statements.ts";
import type { Invitation } from "../../model/events/event.ts";
import { type OpenChannel, stampOfName } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";

/** Undefined unless the last notice about the card, in its channel or the note's comments, was refused. */
export async function refusedNotice(
  space: Space,
  note: DocumentId,
  { channel, message }: Invitation,
): Promise<EventNotice | undefined> {
  if (
    !space.chat.channels.get().some(({ id, hasRestrictions }) => id === channel && hasRestrictions)
  )
    return undefined;
  const lastIn = (open: OpenChannel) => {
    const last = open.messages
      .get()
      .findLast(({ statement }) => noticeIn(statement)?.card?.message === message);
    return (
      last && { ...last, lamport: stampOfName(open.nameOf(last.key) ?? "")?.lamport ?? Infinity }
    );
  };
  const chat = await space.chat.open(channel);
  const posted = lastIn(chat);
  chat.close();
  if (posted?.isRefused !== true) return undefined;
  const comments = await space.comments.open(note);
  const isRepeated = (lastIn(comments.channel)?.lamport ?? 0) > posted.lamport;
  comments.close();
  return isRepeated ? undefined : noticeIn(posted.statement);
}
