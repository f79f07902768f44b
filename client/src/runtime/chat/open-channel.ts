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
  const { core, catalog, reads: marks } = space;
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
    space,
    core,
    channel,
    isSparse,
    reading: {
      mark: () => marks.mark(channel),
      flag: () => marks.flag(channel),
      setFlag: (from) => marks.setFlag(channel, from),
    },
  };
  return (await previewChannel(options)) ?? LiveChannel.open(options);
}
