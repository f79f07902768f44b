/** Derives a fixed-size id from a Yjs room's name, for use as a bus channel and database key. */
import { createHash } from "node:crypto";
import { idBytes, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";

/** The hash has its own prefix, so it cannot collide with a space's tag. */
export function addressOfRoom(name: string): SpaceTag {
  const digest = createHash("sha256").update(`skein/yjs-room\0${name}`).digest();
  return spaceTag(digest.subarray(0, idBytes.space));
}
