/** Decides which side panel stays open when the user navigates. */
import type { Side } from "../views/common/app-context.ts";
import type { Place } from "../model/places/place.ts";

/** @param isSheet whether the panel is shown as a sheet, which would cover the destination. */
export function sideAfter(side: Side | undefined, to: Place, isSheet: boolean): Side | undefined {
  if (side === undefined || isSheet) return undefined;
  // A note's panel stays open for another note. A channel's panel also stays open beside a note.
  if ("note" in side) return to.kind === "note" ? side : undefined;
  return "channel" in side && to.kind === "space" ? undefined : side;
}
