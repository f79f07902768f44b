/**
 * Copies comments from a guest link's copy of a note to the real note of the host, the member who
 * created the link. No comments are copied to the guests.
 */
import { commentMarks, placeComment, resolveComment } from "@skein/shared/note/comment-places.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { guestHeader } from "../../model/chat/imported.ts";
import type { SavedMessage } from "../../model/export/space-file.ts";
import { readThreads } from "../export/comments.ts";
import { earlierMessages } from "../import/earlier-messages.ts";
import { importSavedComments } from "../import/saved-comments.ts";
import { anchorMapper } from "./map-anchors.ts";
import { withPair } from "./note-pair.ts";
import type { NoteRef } from "./note-ref.ts";

/** Idempotent: a repeated call writes only the missing comments. */
export async function copyGuestComments(from: NoteRef, to: NoteRef): Promise<void> {
  const threads = await readThreads(from.space.core, from.note);
  if (threads.size === 0) return;
  const { core } = to.space;
  await withPair(to, from, async (note, copy) => {
    const channel = commentsOn(core.device.suite, to.note);
    const earlier = await earlierMessages(core, channel, new AbortController().signal);
    const written = Map.groupBy(
      earlier.filter(({ isOwn }) => isOwn),
      ({ timeMs, text }) => `${timeMs} ${text}`,
    );
    const [marks, kept] = [commentMarks(copy.doc), commentMarks(note.doc)];
    const marked = [];
    for (const [name, messages] of threads) {
      const [said] = await importSavedComments(core, to.note, {
        comments: [{ messages: messages.flatMap(attributed) }],
        notes: new Map(),
        namesAuthors: false,
        findWritten: (timeMs, text) => written.get(`${timeMs} ${text}`)?.shift()?.stamp,
      });
      if (said && !kept.has(said.name)) marked.push({ name: said.name, ...marks.get(name) });
    }
    const mapAnchor = anchorMapper(copy.doc, note.doc);
    for (const { name, place, isResolved } of marked) {
      if (place) placeComment(note.doc, name, mapAnchor(place));
      if (isResolved) resolveComment(note.doc, name, true);
    }
    await note.commit();
  });
}

/**
 * Puts a line that names the guest before the text. Text that no longer fits continues in a reply.
 */
function attributed(message: SavedMessage): SavedMessage[] {
  const text = `${guestHeader(message.author)}\n${message.text}`;
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(limits.postBytesMax));
  const rest = read < text.length ? attributed({ ...message, text: text.slice(read) }) : [];
  return [{ ...message, text: text.slice(0, read) }, ...rest];
}
