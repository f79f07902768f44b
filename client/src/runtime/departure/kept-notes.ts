/**
 * Keeps the user's private notes when they lose the space that the notes are in: by leaving it, or
 * because an owner deletes it. The notes already have their own logs and keys, so they are only
 * *detached*: listed as a space of their own from then on.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Stay } from "@skein/shared/space/parting.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { onlyMeName } from "../../engine/core/space-kind.ts";
import { detachSpace } from "../../engine/devices/detach-space.ts";
import { listedIn } from "../../engine/devices/space-list.ts";
import { loadFamily, readDeparture, writeDeparture } from "./departure-record.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { emptyLastRooms } from "./last-rooms.ts";

/** Leaves room in a space's name for the translated words. */
const nameCodePointsMax = 40;

/** Unlike `kindOf`, it also finds those that another device has renamed, or that have not synced. */
function isPrivateNotes({ core }: Space): boolean {
  const { kind, name } = core.record.get();
  const { founding, members } = core.membership.get();
  if (kind !== "direct") return false;
  return founding ? founding.founder === core.me && members.size === 1 : name === onlyMeName;
}

/** Call before this device gives up a space for good. Empty private notes go with it. */
export async function keepPrivateNotes(spaces: OpenSpaces, tag: SpaceTag): Promise<void> {
  for (const space of (await loadFamily(spaces, tag)).filter(isPrivateNotes)) {
    const { catchUp, record } = space.core;
    // A revoked device keeps nothing, and notes that were left elsewhere cannot sync again.
    if (space.tag === tag || record.get().removed || record.get().isLeftElsewhere) continue;
    if (!catchUp.equalsRelayNow || (await hasNotes(space))) await detach(spaces, space);
  }
}

/** Call before this device deletes a space whose deletion is due. */
export async function prepareDeletion(spaces: OpenSpaces, tag: SpaceTag): Promise<void> {
  await keepPrivateNotes(spaces, tag);
  await emptyLastRooms(spaces, tag, true);
  await writeDeparture(spaces, tag, await loadFamily(spaces, tag), true);
}

/**
 * Call before this device follows another of the user's devices out of a space or its private
 * notes. That device may not have had the notes, or may have taken them for empty.
 */
export async function keepLeftNotes(spaces: OpenSpaces, tag: SpaceTag): Promise<void> {
  for (const space of (await loadFamily(spaces, tag)).filter(isPrivateNotes)) {
    const { core, within } = space;
    // The user has deleted the notes themselves.
    if (within === undefined || readDeparture(spaces, space.tag) !== undefined) continue;
    const departure = readDeparture(spaces, within);
    const wereSeen = departure?.seen.has(space.tag) === true;
    const personal = spaces.personal.get();
    const listing = personal && listedIn(personal, space.tag);
    if (listing === "unknown" || listing?.state !== "left") {
      // The other device is about to list notes that it saw as left, and would undo the listing.
      if (!wereSeen) await detach(spaces, space);
      continue;
    }
    // They cannot sync again if a deletion has pruned them, or if their log ends the membership.
    if ((wereSeen && departure.isDeleted) || core.hasLeft) continue;
    if (await hasNotes(space)) await detach(spaces, space, { isAnew: true });
  }
}

async function hasNotes({ catalog, catalog: { tree } }: Space): Promise<boolean> {
  await catalog.untilCurrent();
  return tree.get().notes.length > 0;
}

async function detach(spaces: OpenSpaces, { core, within }: Space, stay?: Stay): Promise<void> {
  // The parent may be gone already, and then only its record has the name.
  const parent = (await spaces.records()).find(({ key }) => key === within);
  const parentName = (within && spaces.space(within)?.name.get()) ?? parent?.value.name ?? "";
  const space = Array.from(parentName).slice(0, nameCodePointsMax).join("");
  const spaceName =
    space === "" ? t("Private notes") : withoutIsolates(t("{space} (private notes)", { space }));
  if (core.mayWrite && core.record.get().name === onlyMeName)
    await core.appendMembership({ kind: "name", spaceName });
  await detachSpace(core.device, [core], core.tag, spaceName, stay);
  await spaces.follow(await spaces.records());
}
