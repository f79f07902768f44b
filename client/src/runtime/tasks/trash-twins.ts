/** Trashes the surplus notes of events that several devices imported while they were apart. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { plainText } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { isEventBlock } from "../../model/events/event-content.ts";
import type { Space } from "../../engine/space.ts";

/**
 * A note stays if it has comments, or a title or text that its twin lacks.
 * @param twins maps each surplus note to the one that stands for it.
 */
export async function trashTwins(
  { core: { device }, tag, catalog, notes }: Space,
  twins: readonly (readonly [surplus: DocumentId, kept: DocumentId])[],
): Promise<void> {
  const textOf = async (note: DocumentId): Promise<string> => {
    const { doc, fragment, close } = await notes.loaded.carry(note);
    const live = new LiveContent(doc.getXmlFragment(fragment));
    const text = plainText(live.content.filter((block) => !isEventBlock(block)));
    live.close();
    await close();
    return `${catalog.tree.get().get(note)?.title}\n${text}`;
  };
  for (const [surplus, kept] of twins) {
    // Devices can rank twins differently while they are apart, and must not trash both.
    if (surplus < kept || catalog.tree.get().is("locked", surplus)) continue;
    const comments = commentsOn(device.suite, surplus);
    const { messages } = await device.queries.messagesBefore(tag, comments, undefined, 1);
    if (messages.length === 0 && (await textOf(surplus)) === (await textOf(kept)))
      await catalog.trashNote(surplus, true);
  }
}
