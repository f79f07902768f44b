/**
 * Loads pages of messages into a channel's window (the part that is in memory), one at a time:
 * older ones, newer ones, or those around a message. Messages far from the reading position are
 * dropped, so that memory stays bounded while scrolling.
 */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { MessagePage } from "@skein/shared/read-models/message-rows.ts";
import type { Read } from "../messages/channel-reads.ts";
import { Cell } from "../../platform/observable.ts";
import type { ChannelHost } from "./channel-window.ts";

/** The size of the first page. Pages loaded while scrolling have `pageMessages` messages. */
export const firstPage = 60;
const pageMessages = 100;
/** The number of messages loaded on each side of a message that the user jumps to. */
const aroundMessages = 50;
/** Many screens long, so that the user never sees the window's far end being dropped. */
const windowSizeMax = 500;

export interface ChannelPagesOptions extends ChannelHost {
  /** Called when messages have been dropped from the window. */
  readonly onLeft: () => void;
  /** Called to give priority to needed messages that are still downloading. */
  readonly onWanted: () => void;
  /** Hidden messages do not count toward a page. */
  readonly isHidden?: (message: StoredMessage) => boolean;
}

/** Consecutive messages, oldest first. `place` puts those that are still valid into the window. */
interface Found {
  readonly messages: readonly StoredMessage[];
  readonly place: (valid: readonly StoredMessage[]) => void;
}

export class ChannelPages {
  /** True while the messages before the window are still downloading. */
  readonly olderComing = new Cell(false);
  readonly #options: ChannelPagesOptions;
  #last: Promise<unknown> = Promise.resolve();

  constructor(options: ChannelPagesOptions) {
    this.#options = options;
  }

  older(limit = pageMessages): Promise<void> {
    const { window } = this.#options;
    return this.#enqueue(async () => {
      if (!window.hasOlder) return undefined;
      this.#trim((count) => window.dropNewest(count));
      const { messages, hasMore, pending } = await this.#before(window.oldest, limit);
      return {
        messages,
        place: (valid) => {
          window.prepend({ messages: valid, hasMore });
          this.#setOlderPending(pending);
        },
      };
    });
  }

  newer(): Promise<void> {
    const { window } = this.#options;
    return this.#enqueue(async () => {
      const { newest } = window;
      if (!window.hasNewer || newest === undefined) return undefined;
      this.#trim((count) => window.dropOldest(count));
      // The smallest key after that message.
      const from = `${newest}\0` as OrderKey;
      const { messages, hasMore, pending } = await this.#from(from, pageMessages);
      return {
        messages,
        place: (valid) => {
          window.append({ messages: valid, hasMore });
          if (pending !== undefined) this.#options.onWanted();
        },
      };
    });
  }

  /** @param force reloads a window that is already at the end, because it is stale. */
  newest(force = false): Promise<void> {
    const { window } = this.#options;
    return this.#enqueue(async () => {
      if (!window.hasNewer && !force) return undefined;
      const page = await this.#before(undefined, firstPage);
      return { messages: page.messages, place: (valid) => this.#show(valid, page, false) };
    });
  }

  around(key: OrderKey): Promise<void> {
    return this.#enqueue(async () => {
      const [before, from] = await Promise.all([
        this.#before(key, aroundMessages),
        this.#from(key, aroundMessages),
      ]);
      const messages = [...before.messages, ...from.messages];
      return { messages, place: (valid) => this.#show(valid, before, from.hasMore) };
    });
  }

  /** Replaces the window with one message, if it is stored. */
  only(stamp: Stamp): Promise<void> {
    const { window, amendments } = this.#options;
    return this.#enqueue(async () => {
      const found = await amendments.find(stamp);
      return found && { messages: [found], place: (valid) => window.show(valid, true, true) };
    });
  }

  /** Calls `onLeft` between two reads, so that no page loses the amendments it has just loaded. */
  prune(): Promise<void> {
    return this.#enqueue(async () => {
      this.#options.onLeft();
      return undefined;
    });
  }

  #show(messages: readonly StoredMessage[], older: MessagePage, hasNewer: boolean): void {
    this.#options.window.show(messages, older.hasMore, hasNewer);
    this.#options.onLeft();
    this.#setOlderPending(older.pending);
  }

  #before(key: OrderKey | undefined, limit: number) {
    const { core, channel } = this.#options;
    const read = (before: OrderKey | undefined) =>
      core.device.queries.messagesBefore(core.tag, channel, before, limit);
    return this.#filled(read(key), limit, ([first]) => first && read(orderKey(first)));
  }

  #from(key: OrderKey, limit: number) {
    const { core, channel } = this.#options;
    const read = (from: OrderKey) =>
      core.device.queries.messagesFrom(core.tag, channel, from, limit);
    return this.#filled(read(key), limit, (messages) => {
      const last = messages.at(-1);
      return last && read(`${orderKey(last)}\0` as OrderKey);
    });
  }

  /** Reads past hidden messages, since a list that shows nothing cannot be scrolled for more. */
  async #filled(
    first: Promise<MessagePage>,
    limit: number,
    beyond: (messages: readonly StoredMessage[]) => Promise<MessagePage> | undefined,
  ): Promise<MessagePage> {
    const isShown = (message: StoredMessage): boolean => this.#options.isHidden?.(message) !== true;
    let page = await first;
    if (page.messages.every(isShown)) return page;
    const messages = [...page.messages];
    while (page.hasMore && page.pending === undefined && messages.filter(isShown).length < limit) {
      const next = await beyond(page.messages);
      if (next === undefined) break;
      page = next;
      messages.push(...page.messages.filter(isShown));
    }
    return { ...page, messages: messages.sort(compareStamps) };
  }

  #setOlderPending(pending: OrderKey | undefined): void {
    this.olderComing.set(pending !== undefined);
    if (pending !== undefined) this.#options.onWanted();
  }

  /**
   * Trims the window. This runs before a page is read, not when it arrives: a list that grows at
   * one end and shrinks at the other in one update loses its scroll position.
   */
  #trim(drop: (count: number) => void): void {
    const { window, onChanged, onLeft } = this.#options;
    if (window.length <= windowSizeMax) return;
    drop(window.length - windowSizeMax);
    onLeft();
    onChanged();
  }

  #enqueue(find: () => Promise<Found | undefined>): Promise<void> {
    const { amendments, onChanged } = this.#options;
    const done = this.#last.then(async () => {
      let isDone = false;
      while (!isDone) isDone = await amendments.reads.run((read) => this.#read(find, read));
      onChanged();
    });
    this.#last = done.catch(() => {});
    return done;
  }

  /**
   * Returns false if every message found was removed during the read (`read.stands` is false for
   * those). The caller then retries, because an empty window has no position to continue from.
   */
  async #read(find: () => Promise<Found | undefined>, read: Read): Promise<boolean> {
    const { window, amendments } = this.#options;
    window.beginReading();
    try {
      const found = await find();
      if (found === undefined) return true;
      // Load edits and deletions first, so that outdated text is never shown, even briefly.
      await amendments.read(found.messages.filter(read.stands));
      if (read.isVoid) return true;
      const valid = found.messages.filter(read.stands);
      if (valid.length === 0 && found.messages.length > 0) return false;
      found.place(valid);
      return true;
    } finally {
      window.endReading();
    }
  }
}
