/** Replaces a note's content with that of an earlier version, and undoes that. */
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { declineSuggestion, type Suggestion } from "@skein/shared/note/suggestions.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Content } from "../../model/content/content.ts";
import { merge } from "../../model/content/merge.ts";
import { withCurrentEvent } from "../../model/events/event-content.ts";
import { announceSuggestions } from "../comments/announce-suggestions.ts";
import { type Changed, changeNote, type NoteToChange } from "../notes/change-note.ts";
import { LiveAuthors } from "./live-authors.ts";
import { type Restoring, suggestRemoved, writtenLines } from "./suggest-removed.ts";

type NoteToRestore = NoteToChange & { readonly core: SpaceCore };

/** The same origin as the editor's own edits, so that the user can undo a restore there. */
export const restoringOrigin: unknown = ySyncPluginKey;

export async function restoreContent(
  target: NoteToRestore,
  content: Content,
): Promise<{ readonly changed: Changed; readonly suggestions: readonly Suggestion[] }> {
  const { core, notes, note: id } = target;
  const { clock, random } = core.device.env;
  const open = await notes.carry(id);
  const note = { id, doc: open.doc, fragment: open.fragment };
  let authors: LiveAuthors | undefined;
  try {
    authors = await LiveAuthors.open(core, note);
    let before: Restoring["before"] = [];
    let suggestions: readonly Suggestion[] = [];
    const restore = (now: Content): Content => {
      const written = (authors?.now() ?? []).map(([count, author]) => {
        const isOwn = author?.id !== undefined && core.personOf(author.id) === core.me;
        return [count, isOwn ? undefined : (author?.id ?? "unknown")] as const;
      });
      before = writtenLines(note.doc, written);
      return withCurrentEvent(content, now);
    };
    const changed = await changeNote(target, restoringOrigin, restore, {
      wholeProperties: true,
      onChanged() {
        const [name, atMs] = [`restore-${toHex(random.bytes(8))}`, clock.now()];
        suggestions = suggestRemoved(note.doc, { before, by: core.me, name, atMs });
      },
    });
    await announceSuggestions(core, note, suggestions);
    return { changed, suggestions };
  } finally {
    authors?.close();
    await open.close();
  }
}

/** Keeps what others wrote since. The suggestions are closed, because their text is back. */
export async function undoRestore(
  target: NoteToRestore,
  { before, after }: Extract<Changed, { kind: "changed" }>,
  suggestions: readonly Suggestion[],
): Promise<void> {
  const decision = { by: target.core.me, atMs: target.core.device.env.clock.now() };
  await changeNote(target, restoringOrigin, (now) => merge(after, now, before), {
    wholeProperties: true,
    onChanged: (doc) => suggestions.forEach(({ name }) => declineSuggestion(doc, name, decision)),
  });
}
