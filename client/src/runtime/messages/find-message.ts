import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Message } from "@skein/shared/crdt/op/channel.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Reads the message that an operation refers to, in any branch of its signer's log. */
export async function findMessage(
  core: SpaceCore,
  queries: ReadModels,
  channel: DocumentId,
  { id, lamport }: Stamp,
): Promise<Message | undefined> {
  for (const replica of core.logsOf(id.replica)) {
    const key = orderKey({ id: { ...id, replica }, lamport });
    const message = await queries.message(core.tag, channel, key);
    if (message !== undefined) return message;
  }
  return undefined;
}
