/**
 * Reads what the window of a channel shows: further back, further on, or somewhere else; one page after the
 * other. What is far from where somebody reads is let go of, so that scrolling takes no memory.
 */
import type { OrderKey } from "@skein/shared/chat/order-key.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelAmendments } from "./channel-amendments.ts";
import type { ChannelWindow } from "./channel-window.ts";
import { Cell } from "../observable.ts";
import type { SpaceCore } from "../spaces/space-core.ts";

/** Read at first, and at a time when somebody scrolls. */
export const firstPage = 60;
const pageMessages = 100;
/** Before one that somebody is led to, and after it. */
const aroundMessages = 50;
/** Many times what a screen shows: nobody sees the far end of it go. */
const keptMax = 500;

export interface ChannelPagesOptions {
  readonly core: SpaceCore;
  readonly channel: DocumentId;
  readonly window: ChannelWindow;
  readonly amendments: ChannelAmendments;
  readonly onChanged: () => void;
  /** Messages have left the window. */
  readonly onLeft: () => void;
  /** What is shown here is still to come: it is asked for before other things. */
  readonly onWanted: () => void;
}

export class ChannelPages {
  /** What comes before the window is not on this device yet. */
  readonly olderComing = new Cell(false);
  readonly #options: ChannelPagesOptions;
  #last: Promise<unknown> = Promise.resolve();

  constructor(options: ChannelPagesOptions) {
    this.#options = options;
  }

  older(limit = pageMessages): Promise<void> {
    const { window } = this.#options;
    return this.#inTurn(async () => {
      if (!window.hasOlder) return;
      this.#letGo((count) => window.dropNewest(count));
      const page = await this.#before(window.oldest, limit);
      await this.#amended(page.messages);
      window.prepend(page);
      this.#setComing(page.pending);
    });
  }

  newer(): Promise<void> {
    const { window } = this.#options;
    return this.#inTurn(async () => {
      const { newest } = window;
      if (!window.hasNewer || newest === undefined) return;
      this.#letGo((count) => window.dropOldest(count));
      // Behind that message, before any other.
      const page = await this.#from(`${newest}\0` as OrderKey, pageMessages);
      await this.#amended(page.messages);
      window.append(page);
      if (page.pending !== undefined) this.#options.onWanted();
    });
  }

  /** @param isAnew also where the window is at the end: it is not what stands there any more. */
  newest(isAnew = false): Promise<void> {
    const { window } = this.#options;
    return this.#inTurn(async () => {
      if (!window.hasNewer && !isAnew) return;
      const page = await this.#before(undefined, firstPage);
      await this.#amended(page.messages);
      this.#show(page.messages, page.hasMore, false);
      this.#setComing(page.pending);
    });
  }

  around(key: OrderKey): Promise<void> {
    return this.#inTurn(async () => {
      const [before, from] = await Promise.all([
        this.#before(key, aroundMessages),
        this.#from(key, aroundMessages),
      ]);
      const messages = [...before.messages, ...from.messages];
      await this.#amended(messages);
      this.#show(messages, before.hasMore, from.hasMore);
      this.#setComing(before.pending);
    });
  }

  #show(messages: readonly StoredMessage[], hasOlder: boolean, hasNewer: boolean): void {
    this.#options.window.show(messages, hasOlder, hasNewer);
    this.#options.onLeft();
  }

  #before(key: OrderKey | undefined, limit: number) {
    const { core, channel } = this.#options;
    return core.device.models.messagesBefore(core.tag, channel, key, limit);
  }

  #from(key: OrderKey, limit: number) {
    const { core, channel } = this.#options;
    return core.device.models.messagesFrom(core.tag, channel, key, limit);
  }

  /** Nobody is shown, not even for a moment, what was deleted or said otherwise since. */
  #amended(messages: readonly StoredMessage[]): Promise<void> {
    return this.#options.amendments.read(messages);
  }

  #setComing(pending: OrderKey | undefined): void {
    this.olderComing.set(pending !== undefined);
    if (pending !== undefined) this.#options.onWanted();
  }

  /**
   * Before a page is read and not when it has come: a list that grows at one end and shrinks at the other at
   * once does not keep its place.
   */
  #letGo(drop: (count: number) => void): void {
    const { window, onChanged, onLeft } = this.#options;
    if (window.length <= keptMax) return;
    drop(window.length - keptMax);
    onLeft();
    onChanged();
  }

  #inTurn(read: () => Promise<void>): Promise<void> {
    const done = this.#last.then(() => this.#read(read)).then(this.#options.onChanged);
    this.#last = done.catch(() => {});
    return done;
  }

  async #read(read: () => Promise<void>): Promise<void> {
    const { window } = this.#options;
    for (let again = true; again;) {
      window.beginReading();
      try {
        await read();
      } finally {
        again = window.endReading();
      }
    }
  }
}
