/**
 * What somebody has deleted just before their page went away is not to come back. So it is noted beside the database
 * until it is done, and another tab or the next page does what is left there.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { besideDatabase, forgetBeside, namesBeside } from "../core/beside-database.ts";
import type { Removals } from "./removals.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { deletionMark as mark, untilNoHold } from "../outbox/deletion-hold.ts";

/** A page that lives on is done by then. Where it is not, a second deletion goes out, also of what was taken back. */
const doneWithinMs = 2_000;

export interface LeftRemoval {
  readonly channel: DocumentId;
  /** As quotes name it. */
  readonly message: string;
}

const nameOf = ({ channel, message }: LeftRemoval): string => `${mark}${channel} ${message}`;

export function noteRemoval(core: SpaceCore, removal: LeftRemoval): void {
  besideDatabase(core, nameOf(removal), (marks, key) => marks.setItem(key, ""));
  core.device.tabs.post({ kind: "removing", space: core.tag });
}

export function forgetRemoval(core: SpaceCore, removal: LeftRemoval): void {
  forgetBeside(core, nameOf(removal));
}

export const hasLeftRemovals = (owner: Pick<SpaceCore, "device" | "tag">): boolean =>
  namesBeside(owner, mark).length > 0;

/** Hides what is left, now and whenever another tab leaves some, while `remove` is at it. Returns its own undo. */
export function watchLeftRemovals(
  core: SpaceCore,
  removals: Removals,
  remove: (left: LeftRemoval) => Promise<void>,
): () => void {
  const look = () => {
    for (const name of namesBeside(core, mark)) {
      const [channel, message] = name.split(" ") as [DocumentId, string];
      removals.resume(message, async () => {
        // Another tab may still offer Undo.
        await untilNoHold(core, false);
        if (namesBeside(core, mark).includes(name)) await remove({ channel, message });
      });
    }
  };
  look();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = core.device.tabs.on("removing", ({ space }) => {
    if (space !== core.tag) return;
    clearTimeout(timer);
    timer = setTimeout(look, doneWithinMs);
  });
  return () => {
    stop();
    clearTimeout(timer);
  };
}
