/**
 * Keeps the user's private notes when an owner deletes the space that they are in. They already have
 * their own logs and keys, so they are only *detached*: listed as a space of their own from then on.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import type { OpenSpace } from "../app-core/open-space.ts";
import { onlyMeName } from "../core/space-kind.ts";
import { detachSpace } from "../devices/detach-space.ts";
import { loadFamily, readDeparture, type Spaces, writeDeparture } from "./departure-record.ts";

/** Leaves room in a space's name for the translated words. */
const nameCodePointsMax = 40;

/** Unlike `kindOf`, it also finds those that another device has renamed, or that have not synced. */
function isPrivateNotes({ core }: OpenSpace): boolean {
  const { kind, name } = core.record.get();
  const { founding, members } = core.membership.get();
  if (kind !== "direct") return false;
  return founding ? founding.founder === core.me && members.size === 1 : name === onlyMeName;
}

/** Call before this device deletes a space whose deletion is due. */
export async function keepPrivateNotes(spaces: Spaces, tag: SpaceTag): Promise<void> {
  const family = await loadFamily(spaces, tag);
  const kept: OpenSpace[] = [];
  for (const space of family.filter(isPrivateNotes)) {
    const isInSync = space.core.catchUp.equalsRelayNow;
    await space.catalog.untilCurrent();
    if (!isInSync || space.tree.get().notes.length > 0) kept.push(space);
  }
  const leaving = family.filter((space) => !kept.includes(space));
  await writeDeparture(spaces, tag, leaving, true);
  for (const space of kept) await detach(spaces, space);
}

/** Does the same if another of the user's devices has carried out the deletion. */
export async function followDeletion(spaces: Spaces, tag: SpaceTag): Promise<void> {
  const departure = readDeparture(spaces, tag);
  if (departure?.isDeleted !== true) return;
  for (const space of (await loadFamily(spaces, tag)).filter(isPrivateNotes))
    if (!departure.seen.has(space.tag)) await detach(spaces, space);
}

async function detach(spaces: Spaces, { core, within }: OpenSpace): Promise<void> {
  const parentName = (within && spaces.space(within)?.name.get()) ?? "";
  const space = Array.from(parentName).slice(0, nameCodePointsMax).join("");
  const spaceName = withoutIsolates(t("{space} (private notes)", { space }));
  if (core.mayWrite && core.record.get().name === onlyMeName)
    await core.appendMembership({ kind: "name", spaceName });
  await detachSpace(core.device, [core], core.tag, spaceName);
  await spaces.follow(await spaces.records());
}
