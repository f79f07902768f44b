/** Lets services post in a channel on the user's behalf. */
import type { Fact } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { until } from "../../platform/observable.ts";
import type { OpenChannel } from "./api.ts";
import type { Space } from "../../engine/space.ts";

export function mayPost(space: Space, channel: DocumentId): boolean {
  const row = space.chat.channels.get().find(({ id }) => id === channel);
  if (row === undefined || !space.core.mayWrite) return false;
  return !row.isAnnouncementOnly || space.myRole.get() === "owner";
}

/** Resolves with the message's name once it is saved, or with undefined if it was refused. */
export async function postSaved(
  channel: OpenChannel,
  text: string,
  parent?: string,
  fact?: Fact,
): Promise<string | undefined> {
  await channel.toNewest();
  const result = await channel.post(text, parent, [], fact);
  if (result.kind !== "posted") return undefined;
  await until(channel.messages, () => channel.nameOf(result.message) !== undefined);
  return channel.nameOf(result.message);
}
