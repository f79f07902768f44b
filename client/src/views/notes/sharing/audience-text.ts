/** Says who can read a note: the members of its space, and anyone it is shared with beyond them. */
import { t } from "../../../language/t.ts";
import type { KindOfSpace, SpaceDescription } from "../../../engine/api/space-kind.ts";
import { readersInWords } from "../../../engine/api/space-text.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { hasGuests, type NoteAudience } from "../../../runtime/audiences/api.ts";
import type { Space } from "../../../engine/space.ts";

export interface Outsiders {
  readonly hasGuests: boolean;
  readonly isPublished: boolean;
}

const labels: Readonly<Record<KindOfSpace, string>> = {
  workspace: t("Everyone"),
  conversation: t("Private"),
  "private notes": t("Only me"),
  "guest copy": t("Guests"),
  personal: t("Only me"),
};

/** Undefined until the guest links of the note's space are loaded. */
export function outsidersOf(space: Space, note: DocumentId): Outsiders | undefined {
  const links = space.guestLinks.get();
  return (
    links && {
      hasGuests: hasGuests(links, note),
      isPublished: space.catalog.tree.get().get(note)?.published !== undefined,
    }
  );
}

export const withOutsiders = (members: string, outsiders: Outsiders): string =>
  [
    members,
    outsiders.hasGuests && t("guests", { context: "Everyone + guests" }),
    outsiders.isPublished && t("published", { context: "Everyone + published" }),
  ]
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

/** A sentence that names everyone who can read the note. */
export function visibleTo(space: SpaceDescription, outsiders: Outsiders): string {
  const readers = readersInWords(space);
  const isOwn = space.kind === "private notes";
  if (outsiders.hasGuests && outsiders.isPublished)
    return isOwn
      ? t("Visible to you, and to anyone with a guest link or its published address.")
      : t("Visible to {readers}, and to anyone with a guest link or its published address.", {
          readers,
        });
  if (outsiders.hasGuests)
    return isOwn
      ? t("Visible to you, and to anyone with a guest link.")
      : t("Visible to {readers}, and to anyone with a guest link.", { readers });
  if (outsiders.isPublished)
    return isOwn
      ? t("Visible to you, and to anyone with its published address.")
      : t("Visible to {readers}, and to anyone with its published address.", { readers });
  return t("Visible to {readers}.", { readers });
}
