/** The line that summarises a chat's last message. */
import { t } from "../../language/t.ts";
import { eventMessageOf } from "../../model/chat/event-messages.ts";
import { messagePlainText } from "../../model/chat/markdown.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import { isPicture } from "../../model/files/voice.ts";
import type { Message } from "../../runtime/chat/api.ts";
import { translateMarkers } from "../../model/chat/markers.ts";

/** More than fits on a line. Screen readers read all of it. */
const charactersMax = 100;

export function previewText({
  text,
  poll,
  files,
}: Pick<Message, "text" | "poll" | "files">): string {
  const line =
    poll && !eventMessageOf(text)
      ? t("Poll: {question}", { question: poll.question })
      : messagePlainText(translateMarkers(text)) || filesText(files);
  return Array.from(line).slice(0, charactersMax).join("");
}

function filesText(files: Message["files"]): string {
  const arePhotos = files.every(isPicture);
  if (files.length > 1)
    return arePhotos
      ? t("{count, plural, one {# photo} other {# photos}}", { count: files.length })
      : t("{count, plural, one {# file} other {# files}}", { count: files.length });
  const [file] = files;
  if (file === undefined) return "";
  return arePhotos ? t("Photo") : fileLabel(file.name);
}
