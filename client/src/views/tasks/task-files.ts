import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { copyFiles } from "../../runtime/api/forward.ts";
import type { Space } from "../../engine/space.ts";

/** Copies a message's files for a task, which outlives the message. Undefined if one cannot be downloaded. */
export async function taskFiles(
  files: readonly AttachedFile[],
  from: Space,
  to: Space,
): Promise<readonly AttachedFile[] | undefined> {
  if (files.length === 0) return [];
  const target = await to.files();
  const copies = await copyFiles(files, await from.files(), target, new AbortController().signal);
  return copies && (await target.say(copies)).length === 0 ? copies : undefined;
}
