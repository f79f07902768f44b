/** Which panel stays open when the user navigates. */
import type { Side } from "../features/common/app-context.ts";
import type { Place } from "../model/places/place.ts";

/** @param isSheet the panel would cover the destination. */
export function sideAfter(side: Side | undefined, to: Place, isSheet: boolean): Side | undefined {
  if (side === undefined || isSheet) return undefined;
  // A note's panel follows to another note, and a channel's panel stays beside a note.
  if ("note" in side) return to.kind === "note" ? side : undefined;
  return "channel" in side && to.kind === "space" ? undefined : side;
}
