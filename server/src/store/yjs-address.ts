/** Where a Yjs room is found beside spaces: on the bus, and in a database that has ids and no names. */
import { createHash } from "node:crypto";
import { idBytes, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";

/** No space can have it: its address is the hash of something else. */
export function addressOfRoom(name: string): SpaceTag {
  const digest = createHash("sha256").update(`skein/yjs-room\0${name}`).digest();
  return spaceTag(digest.subarray(0, idBytes.space));
}
