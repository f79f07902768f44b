/** Says who can read a note: the members of its space, and anyone it is shared with beyond them. */
import type { KindOfSpace, SpaceDescription } from "../../../runtime/api/space-kind.ts";
import { readersInWords } from "../../../runtime/api/space-text.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { hasGuests, type NoteAudience } from "../../../runtime/api/audiences.ts";
import type { Space } from "../../../runtime/api/space.ts";

export interface Outsiders {
  readonly hasGuests: boolean;
  readonly isPublished: boolean;
}

const labels: Readonly<Record<KindOfSpace, string>> = {
  workspace: "Everyone",
  conversation: "Private",
  "private notes": "Only me",
  "guest copy": "Guests",
  personal: "Only me",
};

/** Undefined until the guest links of the note's space are loaded. */
export function outsidersOf(space: Space, note: DocumentId): Outsiders | undefined {
  const links = space.guestLinks.get();
  return (
    links && {
      hasGuests: hasGuests(links, note),
      isPublished: space.tree.get().get(note)?.published !== undefined,
    }
  );
}

export const withOutsiders = (members: string, outsiders: Outsiders): string =>
  [members, outsiders.hasGuests && "guests", outsiders.isPublished && "published"]
    .filter(Boolean)
    .join(" + ");

export const audienceLabel = (kind: KindOfSpace, outsiders: Outsiders): string =>
  withOutsiders(labels[kind], outsiders);

/**
 * Follows a note's title in a list that mixes audiences. Empty while its readers are unknown, and
 * for a note of the whole space without guests.
 */
export function audienceSuffix(
  { kind, name }: NoteAudience,
  outsiders: Outsiders | undefined,
): string {
  if (outsiders === undefined || (kind === "space" && !outsiders.hasGuests)) return "";
  return ` · ${withOutsiders(kind === "space" ? labels.workspace : name, outsiders)}`;
}

/** Completes "Visible to …". */
export function visibleTo(space: SpaceDescription, outsiders: Outsiders): string {
  const keys = [
    outsiders.hasGuests && "a guest link",
    outsiders.isPublished && "its published address",
  ].filter(Boolean);
  if (keys.length === 0) return readersInWords(space);
  const members = space.kind === "private notes" ? "you" : readersInWords(space);
  return `${members}, and to anyone with ${keys.join(" or ")}`;
}
