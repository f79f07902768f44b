/**
 * A page that goes away cannot wait for its database, and what somebody has just deleted is not to come back. So it
 * is noted beside the database until the deletion is written, and the next page writes what is left there.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "./api.ts";
import { besideDatabase } from "./draft.ts";
import type { SpaceCore } from "./space-core.ts";

const mark = "deleted ";
/** Without a leading tab nothing is applied. */
export const appliedMsMax = 10_000;

/** Answers with what takes the note away again. @param message as quotes name it. */
export function noteRemoval(core: SpaceCore, channel: DocumentId, message: string): () => void {
  const name = `${mark}${channel} ${message}`;
  besideDatabase(core, name, (marks, key) => marks.setItem(key, ""));
  return () => besideDatabase(core, name, (marks, key) => marks.removeItem(key));
}

/** @param finish ends the time in which deletions can be undone. */
export async function removeWhatIsLeft(
  core: SpaceCore,
  open: (channel: DocumentId) => Promise<OpenChannel>,
  finish: () => void,
): Promise<void> {
  const left = besideDatabase(core, mark, (marks, begin) =>
    Array.from({ length: marks.length }, (_, at) => marks.key(at) ?? "")
      .filter((key) => key.startsWith(begin))
      .map((key) => key.slice(begin.length).split(" ") as [DocumentId, string]),
  );
  for (const [id, message] of left ?? []) {
    // It may have been written a moment before it was deleted.
    await core.untilApplied(core.head.get(), appliedMsMax);
    const channel = await open(id);
    try {
      const key = await channel.reach(message);
      const found = channel.messages.get().find((each) => each.key === key);
      if (found?.isMine === true && !found.isDeleted) {
        channel.remove(found.key);
        finish();
      } else noteRemoval(core, id, message)();
    } finally {
      channel.close();
    }
  }
}
