import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { levelKey, levelValue } from "../../model/settings/notify-settings.ts";

/**
 * Returns a channel to the user's list. It can be both left and archived: rejoining always works,
 * but unarchiving needs permission.
 */
export async function restoreChannel(
  app: Engine,
  space: Space,
  channel: DocumentId,
): Promise<void> {
  const row = space.chat.channels.get().find(({ id }) => id === channel);
  if (row?.notify === "left") await app.setSetting(levelKey(space.tag, channel), levelValue("all"));
  const role = space.myRole.get();
  const mayArchive =
    space.within !== undefined || (row?.isAnnouncementOnly ? role === "owner" : role !== "reader");
  if (row?.archived === true && mayArchive) await space.chat.archive(channel, false);
}
