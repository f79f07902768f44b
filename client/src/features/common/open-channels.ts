/**
 * The channels that are currently displayed. The side panel uses this to show details of their
 * messages.
 */
import type { OpenChannel } from "../../runtime/api/chat.ts";
import { Cell } from "../../platform/observable.ts";

class OpenChannels extends Cell<readonly OpenChannel[]> {
  /** Registers a channel. Returns a function that unregisters it. */
  add(channel: OpenChannel): () => void {
    this.set([...this.get(), channel]);
    return () => this.set(this.get().filter((other) => other !== channel));
  }
}

export const openChannels = new OpenChannels([]);
