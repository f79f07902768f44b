/** Lets an export include the comments on guest copies, which reach the note only when a link closes. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { SavedComment } from "../../model/export/space-file.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Finds another space on this device. */
export type FindSpace = (tag: SpaceTag) => Promise<Space | undefined>;

/** The spaces of each note's guest copies. Only a link's host has them. */
export async function guestCopiesOf(
  space: Space,
  findSpace: FindSpace | undefined,
): Promise<Map<DocumentId, SpaceCore[]>> {
  const copies = new Map<DocumentId, SpaceCore[]>();
  for (const link of await space.guestLinks.read()) {
    const guests = link.state === "ended" ? undefined : await findSpace?.(link.space);
    if (guests) copies.set(link.note, [...(copies.get(link.note) ?? []), guests.core]);
  }
  return copies;
}

// Untranslated: exports are the same in every language.
const byGuest = <Saved extends { readonly author: string }>(saved: Saved): Saved => ({
  ...saved,
  author: `${saved.author} (via guest link)`,
});

/** Marks the authors as guests, and omits the threads that a closing link has added to the note. */
export function asGuestComments(
  threads: readonly SavedComment[],
  ofNote: readonly SavedComment[],
): SavedComment[] {
  const known = ofNote.flatMap(({ messages }) => messages);
  return threads
    .filter(({ messages, suggestion }) =>
      suggestion
        ? !ofNote.some((one) => one.suggestion?.at === suggestion.at)
        : messages.some(
            ({ at, text }) => !known.some((one) => one.at === at && one.text.endsWith(text)),
          ),
    )
    .map((thread) => ({
      ...thread,
      ...(thread.suggestion && { suggestion: byGuest(thread.suggestion) }),
      messages: thread.messages.map(byGuest),
    }));
}
