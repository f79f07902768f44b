/** Empties the published copies that nobody could empty once this device has given up a space. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { RoomAddress } from "../notes/api.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { isUnshared, loadFamily } from "./departure-record.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

/**
 * Call after private notes have been detached, which stay published. Does nothing while offline: the
 * departure then stops the publishing, and spaces/leaving.ts waits for the rooms.
 * @param isDeleted the space ends for all members, so none of them will stop the publishing.
 */
export async function emptyLastRooms(
  spaces: OpenSpaces,
  tag: SpaceTag,
  isDeleted: boolean,
): Promise<void> {
  const emptying = (await loadFamily(spaces, tag)).map(async (space) => {
    const {
      core,
      catalog,
      publishing,
      sync,
      catalog: { notes },
    } = space;
    if (!core.mayWrite || sync.get().network.kind !== "connected") return;
    await catalog.untilCurrent();
    const isLast = (isDeleted || isUnshared(core)) && kindOf(core) !== "private notes";
    const rooms: RoomAddress[] = [
      ...(isLast ? notes.get().flatMap(({ published }) => published?.address ?? []) : []),
      ...(core.record.get().stoppedRooms ?? []),
    ];
    await Promise.all(rooms.map((room) => publishing.empty(room)));
  });
  await Promise.all(emptying);
}
