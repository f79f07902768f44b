/** Finds notes across audiences. An audience is a note's set of readers, and has its own space. */
import { derived, each, type Observable } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import type { NoteRow } from "../notes/api.ts";
import type { NoteGuestLink } from "./sharing-api.ts";

export interface NoteAudience {
  /** The whole space, only this user, a private channel, or a direct conversation. */
  readonly kind: "space" | "me" | "private" | "direct";
  readonly name: string;
  /** Holds the audience's notes. */
  readonly space: Space;
  readonly isBlocked?: boolean;
}

/** False once the user has left the space or the workspace around it. `Engine.spaces` lists no hidden spaces. */
export function isOnDevice(app: Engine, space: Space): Observable<boolean> {
  const outer = (space.within && app.space(space.within)) ?? space;
  return derived(
    [app.spaces, outer.allAudiences],
    (spaces) => spaces.some(({ tag }) => tag === outer.tag) && app.space(space.tag) === space,
  );
}

/** The audience that has this note or folder, or whose note has this channel of comments. It may be blocked. */
export const audienceWith = (space: Space, id: DocumentId): NoteAudience | undefined => {
  const all = space.allAudiences.get();
  return (
    all.find((one) => one.space.catalog.tree.get().get(id)) ??
    all.find((one) => one.space.comments.noteOf(id))
  );
};

/** Where a link leads for this user. A note that has moved is found in its new audience. */
export function linkTarget(
  space: Space,
  id: DocumentId,
): { readonly space: SpaceTag; readonly row: NoteRow } | undefined {
  const lineage = lineageOf(id);
  const spaces = space.audiences.get().map((one) => one.space);
  const found = spaces.flatMap(({ tag, catalog: { notes } }) =>
    notes
      .get()
      .filter((row) => row.id.startsWith(lineage))
      .map((row) => ({ space: tag, row })),
  );
  const exact = found.find(({ row }) => row.id === id);
  return exact?.row.trashed === false ? exact : (found.find(({ row }) => !row.trashed) ?? exact);
}

/** Whether a guest link to the note can still be opened. */
export const hasGuests = (links: readonly NoteGuestLink[] | undefined, note: DocumentId): boolean =>
  links?.some((link) => link.note === note && link.state !== "ended") === true;

/** Notifies when the notes of any audience change. */
export const everyNote = (space: Space): Observable<unknown> =>
  each(space.audiences, (one) => one.space.catalog.notes);

export type LinkableNotes = Pick<Space["catalog"], "notes" | "tree">;

/** The notes that can be linked by title in a space: its own, and those of the enclosing space. */
export function linkableNotes(space: Space, outer: Space): LinkableNotes {
  if (space === outer || space.guestNote.get() !== undefined) return space.catalog;
  return {
    notes: derived([space.catalog.notes, outer.catalog.notes], (own, rest) => [...own, ...rest]),
    tree: derived(
      [space.catalog.tree, outer.catalog.tree],
      (own, rest) => new NoteTree([...own.notes, ...rest.notes]),
    ),
  };
}
