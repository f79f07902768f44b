/**
 * The user's devices share a list of their spaces and keys, in the personal settings. This file
 * finds the spaces that one device, such as a stolen one, removed from that list or listed with
 * false keys, and lists them again.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  decodeOwnSpace,
  encodeOwnSpace,
  type OwnSpace,
  ownSpaceKey,
  tagOfOwnSpace,
} from "@skein/shared/space/own-space.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { SpaceRecords } from "../core/space-records.ts";
import { opensSpace, ownSpaceOf } from "./listed-keys.ts";
import { authorOf } from "./signed-settings.ts";

type Joined = Extract<OwnSpace, { state: "in" }>;

/**
 * Takes the keys from the records that this device kept after the removal (`retained`), or else
 * from the list's earlier values. A device that was recovered from words has only those.
 */
export async function lostSpaces(
  personal: PersonalSettings,
  by: DeviceId,
): Promise<ReadonlyMap<SpaceTag, Joined>> {
  const { device, tag: home, documents } = personal.core;
  const known = new Map<SpaceTag, Joined>();
  const lost = new Set<SpaceTag>();
  const operations = await device.models.operations(home, documents.settings);
  for (const operation of operations.toSorted(compareStamps)) {
    const setting = understandSetting(operation);
    if (setting.kind !== "known") continue;
    const { key, value } = setting.op;
    const tag = tagOfOwnSpace(key);
    if (tag === undefined || authorOf(personal, key) !== by) continue;
    lost.add(tag);
    const space = value && decodeOwnSpace(value);
    if (!space || isMalformed(space) || space.state !== "in") continue;
    const { kind, within } = known.get(tag) ?? space;
    const isSameSpace = space.kind === kind && space.within === within;
    if (!isSameSpace || !(await opensSpace(device, space.keys, tag))) continue;
    known.set(tag, space);
    lost.delete(tag);
  }
  for (const { key, value } of await new SpaceRecords(device.kv).all()) {
    const space = value.retained && ownSpaceOf(value.retained.record);
    if (space !== undefined) known.set(key, space);
  }
  return new Map([...known].filter(([tag]) => lost.has(tag)));
}

/** Lists a space and its conversations again. Every device then reopens it. */
export async function relistSpace(
  personal: PersonalSettings,
  by: DeviceId,
  tag: SpaceTag,
): Promise<void> {
  for (const [key, space] of await lostSpaces(personal, by)) {
    if (key === tag || space.within === tag)
      await personal.set(ownSpaceKey(key), encodeOwnSpace(space));
  }
}
