/** Finds the version of a note in which each suggestion was accepted. Pure. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { SuggestionState } from "@skein/shared/note/suggestions.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface AcceptedSuggestion {
  readonly suggestedBy: MemberId | undefined;
  readonly acceptedBy: MemberId;
}

interface Version {
  readonly people: readonly { readonly id: MemberId | undefined }[];
  readonly fromMs: number | undefined;
  readonly toMs: number;
}

/**
 * The records are in the note, so they outlast compaction and reach devices that join later. A
 * record only claims who accepted, so it counts only for a version that this member wrote. Both
 * have their time from that member's clock.
 */
export function acceptancesByVersion<Each extends Version>(
  versions: readonly Each[],
  suggestions: readonly SuggestionState[],
): ReadonlyMap<Each, readonly AcceptedSuggestion[]> {
  const found = new Map<Each, AcceptedSuggestion[]>();
  for (const { by: suggestedBy, decision } of suggestions) {
    if (decision?.kind !== "accepted" || decision.by === undefined) continue;
    const { by: acceptedBy, atMs } = decision;
    const distanceMs = ({ fromMs = 0, toMs }: Each): number =>
      Math.max(0, fromMs - atMs, atMs - toMs);
    const [nearest] = versions
      .filter(({ people }) => people.some(({ id }) => id === acceptedBy))
      .toSorted((a, b) => distanceMs(a) - distanceMs(b));
    if (nearest === undefined) continue;
    const pairs = getOrInsert(found, nearest, () => []);
    if (!pairs.some((pair) => pair.suggestedBy === suggestedBy && pair.acceptedBy === acceptedBy))
      pairs.push({ suggestedBy, acceptedBy });
  }
  return found;
}
