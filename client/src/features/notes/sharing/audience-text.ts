/** Says who can read a note: the members of its space, and anyone it is shared with beyond them. */
import type { KindOfSpace, SpaceDescription } from "../../../runtime/api/space-kind.ts";
import { readersInWords } from "../../../runtime/api/space-text.ts";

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

export const audienceLabel = (kind: KindOfSpace, { hasGuests, isPublished }: Outsiders): string =>
  [labels[kind], hasGuests && "guests", isPublished && "published"].filter(Boolean).join(" + ");

/** Completes "Visible to …". */
export function visibleTo(space: SpaceDescription, { hasGuests, isPublished }: Outsiders): string {
  const keys = [hasGuests && "a guest link", isPublished && "its published address"].filter(
    Boolean,
  );
  if (keys.length === 0) return readersInWords(space);
  const members = space.kind === "private notes" ? "you" : readersInWords(space);
  return `${members}, and to anyone with ${keys.join(" or ")}`;
}
