/** Records the announcements of tasks until they are posted, because a closing page cannot post. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { besideDatabase, namesBeside } from "../../engine/core/beside-database.ts";

/** A name continues with `note head random`, and its value is the comment. */
export const assignmentMark = "assigning ";

/** Returns the record's name, or undefined without web storage. */
export function recordAssignment(
  core: SpaceCore,
  note: DocumentId,
  comment: string,
): string | undefined {
  const name = `${note} ${core.head.get()} ${toHex(core.device.env.random.bytes(4))}`;
  return besideDatabase(core, assignmentMark + name, (marks, key) => {
    marks.setItem(key, comment);
    return name;
  });
}

export const recordedAssignments = (owner: Pick<SpaceCore, "device" | "tag">): string[] =>
  namesBeside(owner, assignmentMark);
