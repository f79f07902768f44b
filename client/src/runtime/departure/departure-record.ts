/**
 * The personal setting in which a device that leaves a space tells the user's other devices why,
 * and which of their changes it had (docs/protocol/lifecycle.md).
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { decodeDeparture, type Departure, encodeDeparture } from "@skein/shared/space/departure.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { hostsGuests } from "../../engine/core/space-kind.ts";
import { othersIn } from "../../engine/members/describe-space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

export type Spaces = OpenSpaces;

/** A full disk must not keep the user from leaving, which frees room. */
const writtenWithinMs = 3_000;

const keyOf = (tag: SpaceTag): string => `departure/${tag}`;

/** Whether nobody else reads the space, so that sending a change does not preserve it. */
export const isUnshared = (core: SpaceCore): boolean => othersIn(core).here.length === 0;

/** Loads a space with its conversations and private notes. Guest copies only mirror their notes. */
export async function loadFamily(spaces: Spaces, tag: SpaceTag): Promise<Space[]> {
  await spaces.whole;
  const family = (await spaces.records())
    .filter(({ key, value }) => key === tag || value.within === tag)
    .flatMap(({ key }) => spaces.space(key) ?? [])
    .filter(({ core }) => !hostsGuests(core) && core.record.get().left !== "leaving");
  await Promise.all(family.map(({ core }) => core.ready));
  return family;
}

export function readDeparture(spaces: Spaces, tag: SpaceTag): Departure | undefined {
  const bytes = spaces.personal.get()?.bytesOf(keyOf(tag));
  const departure = bytes && decodeDeparture(bytes);
  return isMalformed(departure) ? undefined : departure;
}

/** @param leaving the space and those within it that this device is about to delete. */
export async function writeDeparture(
  spaces: Spaces,
  tag: SpaceTag,
  leaving: readonly Space[],
  isDeleted: boolean,
): Promise<void> {
  const personal = spaces.personal.get();
  if (personal?.core.mayWrite !== true) return;
  const seen = leaving
    .filter(({ core }) => isUnshared(core))
    .map(({ core }) => {
      const own = core.ownReplicas();
      const logs = [...core.vector.get()].filter(([log]) => own.has(core.signerOf(log)));
      return [core.tag, new Map(logs)] as const;
    });
  const value = encodeDeparture({ isDeleted, seen: new Map(seen) });
  const before = personal.bytesOf(keyOf(tag));
  if (before === undefined || !equalBytes(before, value)) await personal.set(keyOf(tag), value);
}

/** Call before the user leaves a space or conversation on this device. */
export async function recordLeaving(spaces: Spaces, tag: SpaceTag): Promise<void> {
  const core = spaces.space(tag)?.core;
  if (core === undefined || core.record.get().isLeftElsewhere) return;
  const writing = loadFamily(spaces, tag).then((all) => writeDeparture(spaces, tag, all, false));
  await core.device.scheduler.within(writtenWithinMs, writing);
}
