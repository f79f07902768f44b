/**
 * Lists the audiences whose notes a user can read in a space: the whole space, each conversation,
 * and the user alone.
 */
import { locale, t } from "../../language/t.ts";
import { derived, each, type Observable } from "../../platform/observable.ts";
import type { NoteAudience } from "../audiences/api.ts";
import type { Space } from "../../engine/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { isParticipant } from "../../engine/members/describe-space.ts";

/**
 * Includes conversations that are hidden because a member is blocked. Conversations with notes are
 * always loaded, so `inner` has them all.
 */
export const audiencesOf = (
  space: Space,
  inner: Observable<readonly Space[]>,
): Observable<readonly NoteAudience[]> =>
  derived([space.name, each(inner, audienceOf)], (name, others) => [
    { kind: "space", name, space },
    ...others.filter((other) => other !== undefined).sort(compare),
  ]);

export const guestNoteOf = ({ kind, tag }: Space): Observable<DocumentId | undefined> =>
  derived([kind], (now) => (now === "guest copy" ? guestNoteId(tag) : undefined));

const audienceOf = (space: Space): Observable<NoteAudience | undefined> =>
  derived(
    [space.catalog.tree, space.description, space.core.record, space.core.membership],
    ({ notes }, { kind, name, isDirect, isBlocked }): NoteAudience | undefined => {
      if (notes.length === 0 || !isParticipant(space.core)) return undefined;
      switch (kind) {
        case "private notes":
          return { kind: "me", name: t("Only me"), space };
        case "conversation":
          return { kind: isDirect ? "direct" : "private", name, space, isBlocked };
        case "guest copy":
        case "workspace":
        case "personal":
          return undefined;
      }
    },
    (a, b) => a?.kind === b?.kind && a?.name === b?.name && a?.isBlocked === b?.isBlocked,
  );

const compare = (a: NoteAudience, b: NoteAudience): number =>
  Number(b.kind === "me") - Number(a.kind === "me") ||
  a.name.localeCompare(b.name, locale) ||
  (a.space.tag < b.space.tag ? -1 : 1);
