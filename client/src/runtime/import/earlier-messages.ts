/** Reads the messages that earlier imports wrote into a channel. */
import { t } from "../../language/t.ts";
import { untilCurrent } from "./until-current.ts";
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { keyOfMessage } from "@skein/shared/chat/file.ts";
import { keyOfId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { isImported } from "../../model/chat/imported.ts";
import type { TimedText } from "../../model/import/chats/match-messages.ts";
import { Unreadable } from "../../model/import/vault-file.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface EarlierMessage extends TimedText {
  readonly stamp: Stamp;
  readonly isOwn: boolean;
}

export interface ChannelHistory {
  /** Oldest first, as first written. Deleted ones are included, so that an import does not bring them back. */
  readonly earlier: readonly EarlierMessage[];
  /** Members have also written messages of their own here. */
  readonly isInUse: boolean;
}

const pageMessages = 2_000;

export async function earlierMessages(
  core: SpaceCore,
  channel: DocumentId,
  signal: AbortSignal,
): Promise<ChannelHistory> {
  const { queries } = core.device;
  await untilCurrent(core, signal);
  const pages: EarlierMessage[][] = [];
  let before: OrderKey | undefined;
  do {
    signal.throwIfAborted();
    const { messages, hasMore, pending } = await queries.messagesBefore(
      core.tag,
      channel,
      before,
      pageMessages,
    );
    if (pending !== undefined)
      throw new Unreadable(
        t("The channel has not finished syncing. Keep this device connected and try again."),
      );
    const [first] = messages;
    const files = Map.groupBy(
      await queries.files(core.tag, channel, first?.lamport ?? 0, messages.at(-1)?.lamport ?? 0),
      keyOfMessage,
    );
    pages.push(
      messages.map(({ id, lamport, text, timeMs }) => {
        const replica = core.signerOf(id.replica);
        return {
          text,
          timeMs,
          stamp: { id: { ...id, replica }, lamport },
          isOwn: core.memberOf(replica) === core.me,
          fileNames: files.get(keyOfId(id))?.map(({ file }) => file.name) ?? [],
        };
      }),
    );
    before = hasMore && first ? orderKey(first) : undefined;
  } while (before !== undefined);
  const all = pages.toReversed().flat();
  return {
    earlier: all.filter(({ text }) => text === "" || isImported(text)),
    isInUse: all.some(({ text }) => text !== "" && !isImported(text)),
  };
}
