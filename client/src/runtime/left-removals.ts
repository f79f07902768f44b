/**
 * What somebody has deleted just before their page went away is not to come back. So it is noted beside the database
 * until it is done, and the next page does what is left there.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { besideDatabase, forgetBeside, namesBeside } from "./beside-database.ts";
import type { SpaceCore } from "./space-core.ts";

const mark = "deleted ";

export interface LeftRemoval {
  readonly channel: DocumentId;
  /** As quotes name it. */
  readonly message: string;
}

const nameOf = ({ channel, message }: LeftRemoval): string => `${mark}${channel} ${message}`;

export function noteRemoval(core: SpaceCore, removal: LeftRemoval): void {
  besideDatabase(core, nameOf(removal), (marks, key) => marks.setItem(key, ""));
}

export function forgetRemoval(core: SpaceCore, removal: LeftRemoval): void {
  forgetBeside(core, nameOf(removal));
}

export const leftRemovals = (core: SpaceCore): LeftRemoval[] =>
  namesBeside(core, mark).map((name) => {
    const [channel, message] = name.split(" ") as [DocumentId, string];
    return { channel, message };
  });
