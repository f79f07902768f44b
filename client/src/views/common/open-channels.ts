/** The displayed channels, in which the side panel looks up the details of a message. */
import type { OpenChannel } from "../../runtime/chat/api.ts";
import { Cell } from "../../platform/observable.ts";

class OpenChannels extends Cell<readonly OpenChannel[]> {
  /** Registers a channel. Returns a function that unregisters it. */
  add(channel: OpenChannel): () => void {
    this.set([...this.get(), channel]);
    return () => this.set(this.get().filter((other) => other !== channel));
  }
}

export const openChannels = new OpenChannels([]);
