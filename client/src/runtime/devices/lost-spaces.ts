/** Finds the spaces that one device took off the person's list, and lists them again. */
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
import { listedIn, ownSpaceOf } from "./own-spaces.ts";
import { authorOf } from "./signed-settings.ts";

type Joined = Extract<OwnSpace, { state: "in" }>;

/** A device recovered from words has retained nothing, but earlier values of the list have the keys. */
export async function lostSpaces(
  personal: PersonalSettings,
  by: DeviceId,
): Promise<ReadonlyMap<SpaceTag, Joined>> {
  const { device, tag: home, documents } = personal.core;
  const known = new Map<SpaceTag, Joined>();
  const operations = await device.models.operations(home, documents.settings);
  for (const operation of operations.toSorted(compareStamps)) {
    const setting = understandSetting(operation);
    if (setting.kind !== "known") continue;
    const tag = tagOfOwnSpace(setting.op.key);
    const space = tag && setting.op.value && decodeOwnSpace(setting.op.value);
    if (tag && space && !isMalformed(space) && space.state === "in") known.set(tag, space);
  }
  for (const { key, value } of await new SpaceRecords(device.kv).all()) {
    const space = value.retained && ownSpaceOf(value.retained.record);
    if (space !== undefined) known.set(key, space);
  }
  const isLost = (tag: SpaceTag): boolean => {
    const listed = listedIn(personal, tag);
    const isIn = listed !== "unknown" && listed?.state === "in";
    return !isIn && authorOf(personal, ownSpaceKey(tag)) === by;
  };
  return new Map([...known].filter(([tag]) => isLost(tag)));
}

/** With its conversations. Every device then opens it again. */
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
