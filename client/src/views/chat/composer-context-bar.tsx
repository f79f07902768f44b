/** The bar above the composer that shows, and can cancel, the current reply or edit. */
import { X } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { withByline } from "../../model/chat/byline.ts";
import { MessageLine } from "../common/message-line.tsx";
import type { Message } from "../../runtime/chat/api.ts";
import { rich } from "../../ui/rich.tsx";
import { IconButton } from "../../ui/button.tsx";
import { MissingMessageText } from "./channel-retention.tsx";
import { excerpt, textOrFileNames } from "./message-quote.tsx";

export interface ComposerContextBarProps {
  readonly channel: DocumentId;
  readonly isEdit: boolean;
  readonly message: Message | undefined;
  readonly onLeave: () => void;
}

function previewText(message: Message): string {
  if (message.isDeleted) return t("Message deleted");
  return excerpt(textOrFileNames(message));
}

export function ComposerContextBar({ channel, isEdit, message, onLeave }: ComposerContextBarProps) {
  return (
    <div className="composer-about">
      <span className="truncated composer-about-what">
        {isEdit
          ? t("Editing")
          : rich("Replying to {name}", {
              name: message && <bdi>{withByline(message).authorName}</bdi>,
            })}
      </span>
      <MessageLine className="row-label">
        {message === undefined ? (
          <MissingMessageText channel={channel} />
        ) : (
          previewText(withByline(message))
        )}
      </MessageLine>
      <IconButton
        label={isEdit ? t("Cancel edit") : t("Cancel reply")}
        keys="Esc"
        onPress={onLeave}
      >
        <X aria-hidden />
      </IconButton>
    </div>
  );
}
