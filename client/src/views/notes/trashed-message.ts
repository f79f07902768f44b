import { t } from "../../language/t.ts";
import type { PublishedNote } from "../../runtime/notes/api.ts";

/** Warns about a published copy, because a user may assume that nobody can read a trashed note. */
export function trashedMessage(
  quotedTitle: string | undefined,
  published: PublishedNote | undefined,
): string {
  const trashed =
    quotedTitle === undefined
      ? t("This note is in the trash.")
      : t("{quotedTitle} is in the trash.", { quotedTitle });
  return published === undefined
    ? trashed
    : `${trashed} ${t("Its published copy stays open on the relay until somebody empties it.")}`;
}
