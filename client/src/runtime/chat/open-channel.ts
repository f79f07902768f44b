/** Opens a channel once its read marks and retention period are known. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { type ChannelOptions, LiveChannel } from "./channel.ts";
import { previewChannel } from "./preview-channel.ts";

export async function openChannel(
  space: Space,
  channel: DocumentId,
  isSparse = false,
): Promise<LiveChannel> {
  const { core, catalog, reads: marks, readReporter, removals, engine } = space;
  await Promise.all([
    core.device.privacy.know(space.tag, [channel]),
    (core.preview?.found ?? core.ready).then(() =>
      core.know([{ kind: "read", document: channel }]),
    ),
    // The message lifetime must be known before the first message is written.
    catalog.painted,
    // Until this is loaded, a direct conversation would look like a space's public general channel.
    space.within && marks.lookForMessages(),
  ]);
  const options: ChannelOptions = {
    core,
    channel,
    isSparse,
    faults: space.outbox.faults,
    removals,
    staysDays: () => space.chat.channels.get().find(({ id }) => id === channel)?.stays?.days ?? 0,
    catchUpCatalog: () => catalog.catchUp(),
    reading: {
      mark: () => marks.mark(channel),
      flag: () => marks.flag(channel),
      setFlag: (from) => marks.setFlag(channel, from),
    },
    onRead: (vector) => readReporter.read(channel, vector),
    onTyping: (typing) => engine.attention.setTyping(space.tag, channel, typing),
    onWanted: () => space.want(channel),
    onFilesSent: (sent) => {
      const { troubles } = core.device;
      const leaving = space.files().then((files) => files.sent(channel, sent));
      // Locking the app waits for this message, and must also wait until its files leave the draft.
      troubles.startSaving(leaving);
      leaving
        .catch((error: unknown) => troubles.storage("drafts", error))
        .finally(() => troubles.finishSaving(leaving));
    },
    takeBack: async ({ replica, seq }) => {
      const taken = await space.outbox.takeBack(`${replica}:${seq}`);
      if (taken.kind === "too late") return false;
      // The message was deleted and can no longer be restored, so its files are discarded.
      for (const file of taken.files) await (await space.files()).discard(channel, file);
      return true;
    },
  };
  return (await previewChannel(options)) ?? LiveChannel.open(options);
}
