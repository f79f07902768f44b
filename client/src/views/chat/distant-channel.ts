/**
 * Acts on a thread's messages that the channel's list has not loaded. Each action opens the channel
 * at its message, so that the list beside the thread does not move.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { Cell } from "../../platform/observable.ts";
import type { MessageChannel, OpenChannel, OpenThread, Receipt } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";

/** Only a channel's loaded messages have receipts. */
const unknownReceipt = new Cell<Receipt>({
  isUnknown: true,
  level: "sent",
  delivered: 0,
  read: 0,
  of: 0,
  sharing: 0,
  reason: undefined,
});

export interface DistantChannel extends MessageChannel {
  /** Runs an action in a channel that has loaded the message, under the key that it is given. */
  withMessage<T>(
    key: string,
    act: (channel: OpenChannel, key: string) => T | Promise<T>,
  ): Promise<T>;
}

/** The result takes the thread's keys. */
export function distantChannel(space: Space, id: DocumentId, thread: OpenThread): DistantChannel {
  const withMessage: DistantChannel["withMessage"] = async (key, act) => {
    const channel = await space.chat.open(id);
    try {
      const loaded = await channel.reach(thread.nameOf(key) ?? key);
      // Untranslated: for developers.
      if (loaded === undefined) throw new Error("The message is not on this device.");
      return await act(channel, loaded);
    } finally {
      channel.close();
    }
  };
  return {
    id,
    withMessage,
    nameOf: (key) => thread.nameOf(key),
    receipt: () => unknownReceipt,
    react: (key, emoji, given) =>
      withMessage(key, (channel, loaded) => channel.react(loaded, emoji, given)),
    pin: (key, pinned) => withMessage(key, (channel, loaded) => channel.pin(loaded, pinned)),
    edit: (key, text) => withMessage(key, (channel, loaded) => channel.edit(loaded, text)),
    markUnread: (key) => withMessage(key, (channel, loaded) => channel.markUnread(loaded)),
    remove(key): () => boolean {
      let undo: (() => boolean) | undefined;
      // An undo that comes before the channel is open prevents the deletion.
      const removing = withMessage(key, (channel, loaded) => (undo ??= channel.remove(loaded)));
      attempt(removing, t("That could not be saved."));
      return () => (undo ??= () => true)();
    },
  };
}
