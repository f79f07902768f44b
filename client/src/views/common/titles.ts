/** Returns a function that names a channel, a conversation, a note or a note's comments. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { Space } from "../../engine/space.ts";
import { useObservable } from "../../ui/observable.ts";
import { audienceWith } from "../../runtime/audiences/api.ts";

export function useTitles(space: Space, other = t("This space")): (document: DocumentId) => string {
  const channels = useObservable(space.chat.channels);
  useObservable(space.catalog.notes);
  const conversations = useObservable(space.conversations.rows);
  return (document) => {
    const conversation = conversations.find((each) => each.channel === document);
    if (conversation !== undefined) return conversation.name;
    const channel = channels.find(({ id }) => id === document);
    if (channel !== undefined) return `#${channel.name}`;
    const holder = audienceWith(space, document)?.space ?? space;
    const commented = holder.comments.noteOf(document);
    if (commented !== undefined)
      return t("Comments on {title}", { title: shownTitle(commented.title) });
    const note = holder.catalog.notes.get().find(({ id }) => id === document);
    return note === undefined ? other : shownTitle(note.title);
  };
}
