/**
 * Copies a note's comments and suggestions to a note in another space: from a guest link's copy to
 * the real note, or from an original to the moved note. The user signs the comments, so each begins
 * with its author's name.
 */
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import { commentMarks, placeComment, resolveComment } from "@skein/shared/note/comment-places.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { isImported, movedHeader } from "../../model/chat/imported.ts";
import { isSuggestionMessage } from "../../model/chat/suggestion-message.ts";
import type { SavedMessage } from "../../model/export/space-file.ts";
import {
  addSuggestions,
  type PortableSuggestion,
  portableSuggestions,
} from "../../model/suggestions/portable.ts";
import { readThreads } from "../export/comments.ts";
import { earlierMessages } from "../import/earlier-messages.ts";
import { importSavedComments } from "../import/saved-comments.ts";
import { storedSuggestions } from "../notes/stored-suggestions.ts";
import { anchorMapper } from "./map-anchors.ts";
import { withPair } from "./note-pair.ts";
import type { NoteRef } from "./note-ref.ts";

type Header = (author: string) => string;

export const hasThreads = async ({ space: { core }, note }: NoteRef): Promise<boolean> =>
  (await readThreads(core, note)).size > 0 || (await storedSuggestions(core, note)).length > 0;

/** Idempotent: a repeated call writes only the missing comments. */
export async function copyComments(from: NoteRef, to: NoteRef, header: Header): Promise<void> {
  if (!(await hasThreads(from))) return;
  const threads = await readThreads(from.space.core, from.note);
  const { core } = to.space;
  await withPair(to, from, async (note, copy) => {
    const channel = commentsOn(core.device.suite, to.note);
    const { earlier } = await earlierMessages(core, channel, new AbortController().signal);
    const written = Map.groupBy(earlier, ({ timeMs, text }) => `${timeMs} ${text}`);
    // A copy that was deleted since has no text.
    const findWritten = (timeMs: number, text: string): Stamp | undefined =>
      (written.get(`${timeMs} ${text}`)?.shift() ?? written.get(`${timeMs} `)?.shift())?.stamp;
    const [marks, kept] = [commentMarks(copy.doc), commentMarks(note.doc)];
    const marked = [];
    const copies = new Map<string, string>();
    const all = portableSuggestions(copy.doc);
    // The note has the words that lost a merge with its guests already (guest-suggestions.ts).
    const inBoth = all.filter(
      ({ name, crossing }) => header !== movedHeader && crossing && kept.has(name),
    );
    const announcements = new Set(inBoth.flatMap(({ messages }) => messages));
    for (const [name, messages] of threads) {
      if (announcements.has(name) && messages.every(({ text }) => isSuggestionMessage(text)))
        continue;
      const [said] = await importSavedComments(core, to.note, {
        comments: [{ messages: messages.flatMap((message) => attributed(message, header)) }],
        notes: new Map(),
        namesAuthors: false,
        findWritten,
      });
      if (said) copies.set(name, said.name);
      if (said && !kept.has(said.name)) marked.push({ name: said.name, ...marks.get(name) });
    }
    const mapAnchor = anchorMapper(copy.doc, note.doc);
    for (const { name, place, isResolved } of marked) {
      if (place) placeComment(note.doc, name, mapAnchor(place));
      if (isResolved) resolveComment(note.doc, name, true);
    }
    const suggestions = all
      .filter((suggestion) => !inBoth.includes(suggestion))
      .map((suggestion) => ({
        ...(header === movedHeader ? suggestion : fromGuest(suggestion)),
        messages: suggestion.messages.flatMap((name) => copies.get(name) ?? []),
      }));
    addSuggestions(note.doc, suggestions);
    await note.commit();
  });
}

/** A guest must not be able to speak for a member, or to decide one of the note's own suggestions. */
function fromGuest(claimed: PortableSuggestion): PortableSuggestion {
  const { name, decision, crossing: _, ...suggestion } = claimed;
  return {
    ...suggestion,
    name: `guest-${name}`,
    by: undefined,
    decision: decision && { ...decision, by: undefined },
  };
}

/**
 * Puts a line that names the author before the text. Text that no longer fits continues in a reply.
 */
function attributed(message: SavedMessage, header: Header): SavedMessage[] {
  // A guest must not choose the name. A comment that was moved before has its author's already.
  if (header === movedHeader && isImported(message.text)) return [message];
  const text = `${header(message.author)}\n${message.text}`;
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(limits.postBytesMax));
  const rest = read < text.length ? attributed({ ...message, text: text.slice(read) }, header) : [];
  return [{ ...message, text: text.slice(0, read) }, ...rest];
}
