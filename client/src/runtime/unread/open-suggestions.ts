/** Finds the open suggestions of a note that concern the user. Loads Yjs. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { movedHistoriesIn } from "@skein/shared/read-models/moved-history.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { readNoteHistory } from "../notes/past.ts";
import { storedSuggestions } from "../notes/stored-suggestions.ts";
import type { ListedSuggestion } from "./stored-unread-notes.ts";
import type { UserSight } from "./user-sight.ts";

/**
 * Oldest first: the user's own crossings, and what others suggest if the user is one of its authors.
 * @param edits the logs that have changed the note in any way.
 */
export async function suggestionsForUser(
  core: SpaceCore,
  note: DocumentId,
  sight: UserSight,
  edits: VersionVector,
): Promise<ListedSuggestion[]> {
  const isUser = (member: MemberId | undefined): boolean =>
    member !== undefined && core.personOf(member) === core.me;
  const listed = (await storedSuggestions(core, note))
    .filter(({ decision }) => decision === undefined)
    .toSorted((a, b) => a.atMs - b.atMs)
    .flatMap(({ name, by, crossing, atMs }): ListedSuggestion[] => {
      const sides = [by, crossing?.against];
      if (crossing !== undefined && sides.some(isUser)) {
        const others = sides.flatMap((member) => (member && !isUser(member) ? member : []));
        return [{ name, kind: crossing.isRestore ? "restored" : "crossed", by: others, atMs }];
      }
      if (by !== undefined && sight.ignores(by)) return [];
      return [{ name, kind: "suggested", by: by === undefined ? [] : [by], atMs }];
    });
  const crossed = listed.filter(({ kind }) => kind !== "suggested");
  if (crossed.length === listed.length || isUser(sight.tree.get(note)?.createdBy)) return listed;

  const isOwn = (log: ReplicaId): boolean => isUser(core.memberOf(log));
  // Comments and suggestions are edits too. Only the history says who changed the text.
  if ([...edits.keys()].some(isOwn)) {
    const { versions } = await readNoteHistory(core, note, undefined);
    if (versions.some(({ version }) => version.by.some(isOwn))) return listed;
  }
  const moved = movedHistoriesIn(await core.device.models.operations(core.tag, note));
  const earlier = moved.flatMap(({ authors }) => [...authors.values()]);
  return earlier.some(({ id }) => isUser(id)) ? listed : crossed;
}
