import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { ChannelIndexer } from "./channel-indexer.ts";
// This import needs a bundler, so the SDK's search must not load this file.
import { openIndex } from "./index-thread.ts";

/**
 * Fills a channel's on-disk search cache with the batches of messages that it lacks, without
 * keeping them in an index. False if `mayContinue` stopped it, or if a change to the channel may
 * have discarded batches.
 */
export async function cacheChannel(
  core: SpaceCore,
  channel: DocumentId,
  messagesAtOnce: number,
  mayContinue: () => Promise<boolean>,
): Promise<boolean> {
  const index = openIndex();
  let isChanged = false;
  const stop = core.onApplied.on((entries) => {
    isChanged ||= entries.some(({ document }) => document === channel);
  });
  try {
    const words = new ChannelIndexer(core, index, channel, messagesAtOnce);
    await words.skipCached();
    while (words.gap !== undefined) {
      if (!(await mayContinue())) return false;
      await words.read();
      index.clear();
    }
    return !isChanged;
  } finally {
    stop();
    index.close();
  }
}
