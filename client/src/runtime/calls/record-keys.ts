/** Finds the outcomes of calls that a closed tab has not written to the chat (call-record.ts). */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { CallPlace } from "./api.ts";
import { besidePlaceOf, keysOf } from "../../engine/core/beside-database.ts";
import type { Device } from "../../engine/core/device.ts";

export const recordName = (channel: DocumentId): string => `call/${channel}`;

export function unfinishedRecordKeys({ name, platform }: Device): readonly CallPlace[] {
  const prefix = besidePlaceOf(name);
  return (platform.marks ? keysOf(platform.marks) : []).flatMap((key) => {
    const [space, kind, channel] = key.slice(prefix.length).split("/");
    const isRecord = key.startsWith(prefix) && kind === "call";
    return isRecord ? [{ space: space as SpaceTag, channel: channel as DocumentId }] : [];
  });
}
