/** The audiences whose events the agenda shows and exports. */
import type { Space } from "../../engine/space.ts";
import { derived, each, type Observable } from "../../platform/observable.ts";
import type { NoteAudience } from "../audiences/api.ts";

/**
 * A conversation that the user was removed from no longer follows its events' changes, and nothing
 * would say so while they are a member of its space.
 */
function audiencesIn({ audiences, isRemoved }: Space): Observable<readonly NoteAudience[]> {
  const lost = each(audiences, ({ space }) => space.isRemoved);
  return derived([audiences, lost, isRemoved], (all, areLost, isOut) =>
    all.filter(({ kind }, at) => isOut || kind === "me" || !areLost[at]),
  );
}

export const agendaAudiences = (spaces: readonly Space[]): Observable<readonly NoteAudience[]> =>
  derived(spaces.map(audiencesIn), (...all) => all.flat());
