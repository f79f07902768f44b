/**
 * The bar above the composer that shows the message being replied to or edited, with a cancel
 * button.
 */
import { X } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Message } from "../../runtime/api/chat.ts";
import { IconButton } from "../../ui/button.tsx";
import { NotHere } from "./channel-stays.tsx";
import { excerpt, wordsOrFiles } from "./message-quote.tsx";

export interface WritingAboutProps {
  readonly channel: DocumentId;
  readonly isEdit: boolean;
  readonly message: Message | undefined;
  readonly onLeave: () => void;
}

function wordsOf(message: Message): string {
  if (message.isDeleted) return "Message deleted";
  return excerpt(wordsOrFiles(message));
}

export function WritingAbout({ channel, isEdit, message, onLeave }: WritingAboutProps) {
  return (
    <div className="composer-about">
      <span className="truncated composer-about-what">
        {isEdit ? "Editing" : "Replying to "}
        {!isEdit && message && <bdi>{message.authorName}</bdi>}
      </span>
      <bdi className="row-label">
        {message === undefined ? <NotHere channel={channel} /> : wordsOf(message)}
      </bdi>
      <IconButton label={isEdit ? "Cancel edit" : "Cancel reply"} keys="Esc" onPress={onLeave}>
        <X aria-hidden />
      </IconButton>
    </div>
  );
}
