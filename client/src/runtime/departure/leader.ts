/** The steps before a space is removed from this device. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { recordLeaving } from "./departure-record.ts";
import { keepPrivateNotes } from "./kept-notes.ts";
import { emptyLastRooms } from "./last-rooms.ts";
import { leaveKeysBehind } from "./parting-handovers.ts";

export { prepareDeletion } from "./kept-notes.ts";
export { renewKeysLeftBehind } from "./parting-handovers.ts";

export async function prepareLeaving(held: OpenSpaces, space: SpaceTag): Promise<void> {
  await keepPrivateNotes(held, space);
  await emptyLastRooms(held, space, false);
  await leaveKeysBehind(held, space);
  await recordLeaving(held, space);
}

export async function putAway(held: OpenSpaces, space: SpaceTag): Promise<void> {
  // A removed member cannot load the space again, which would be the only way to their notes.
  if (held.space(space)?.isRemoved.get() === true) await keepPrivateNotes(held, space);
  await leaveKeysBehind(held, space);
  return held.exit.part(space, "put away");
}
