import { t } from "../../language/t.ts";
import type { ListedFile } from "../../runtime/files/api.ts";
import type { Space } from "../../engine/space.ts";
import { spaceTitle } from "../../engine/api/space-text.ts";
import { shownTitle } from "../../model/note/note-labels.ts";

/** The name of the note, channel or conversation that contains the file. */
export function placeOfFile(space: Space, { channel, message }: ListedFile): string {
  if (message === "") {
    const title = shownTitle(space.catalog.notes.get().find(({ id }) => id === channel)?.title);
    return space.kind.get() === "guest copy" ? t("{title} (guest copy)", { title }) : title;
  }
  if (space.kind.get() !== "workspace") return spaceTitle(space.description.get());
  return `#${space.chat.channels.get().find(({ id }) => id === channel)?.name ?? t("channel")}`;
}
