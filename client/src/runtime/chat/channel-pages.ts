/**
 * Reads what the window of a channel shows: further back, further on, or somewhere else; one page after the
 * other. What is far from where somebody reads is let go of, so that scrolling takes no memory.
 */
import { type OrderKey, orderKey } from "@skein/shared/chat/order-key.ts";
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import type { MessagePage } from "@skein/shared/device/message-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelAmendments } from "../messages/channel-amendments.ts";
import type { Read } from "../messages/channel-reads.ts";
import type { ChannelWindow } from "./channel-window.ts";
import { Cell } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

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
  /** Such messages do not count toward a page. */
  readonly isHidden?: (message: StoredMessage) => boolean;
}

/** Messages that stand side by side, oldest first, and how those of them that still stand get into the window. */
interface Found {
  readonly messages: readonly StoredMessage[];
  readonly place: (standing: readonly StoredMessage[]) => void;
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
      if (!window.hasOlder) return undefined;
      this.#letGo((count) => window.dropNewest(count));
      const { messages, hasMore, pending } = await this.#before(window.oldest, limit);
      return {
        messages,
        place: (standing) => {
          window.prepend({ messages: standing, hasMore });
          this.#setComing(pending);
        },
      };
    });
  }

  newer(): Promise<void> {
    const { window } = this.#options;
    return this.#inTurn(async () => {
      const { newest } = window;
      if (!window.hasNewer || newest === undefined) return undefined;
      this.#letGo((count) => window.dropOldest(count));
      // Behind that message, before any other.
      const from = `${newest}\0` as OrderKey;
      const { messages, hasMore, pending } = await this.#from(from, pageMessages);
      return {
        messages,
        place: (standing) => {
          window.append({ messages: standing, hasMore });
          if (pending !== undefined) this.#options.onWanted();
        },
      };
    });
  }

  /** @param isAnew also where the window is at the end: it is not what stands there any more. */
  newest(isAnew = false): Promise<void> {
    const { window } = this.#options;
    return this.#inTurn(async () => {
      if (!window.hasNewer && !isAnew) return undefined;
      const page = await this.#before(undefined, firstPage);
      return { messages: page.messages, place: (standing) => this.#show(standing, page, false) };
    });
  }

  around(key: OrderKey): Promise<void> {
    return this.#inTurn(async () => {
      const [before, from] = await Promise.all([
        this.#before(key, aroundMessages),
        this.#from(key, aroundMessages),
      ]);
      const messages = [...before.messages, ...from.messages];
      return { messages, place: (standing) => this.#show(standing, before, from.hasMore) };
    });
  }

  #show(messages: readonly StoredMessage[], older: MessagePage, hasNewer: boolean): void {
    this.#options.window.show(messages, older.hasMore, hasNewer);
    this.#options.onLeft();
    this.#setComing(older.pending);
  }

  #before(key: OrderKey | undefined, limit: number) {
    const { core, channel } = this.#options;
    const read = (before: OrderKey | undefined) =>
      core.device.models.messagesBefore(core.tag, channel, before, limit);
    return this.#filled(read(key), limit, ([first]) => first && read(orderKey(first)));
  }

  #from(key: OrderKey, limit: number) {
    const { core, channel } = this.#options;
    const read = (from: OrderKey) =>
      core.device.models.messagesFrom(core.tag, channel, from, limit);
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

  #inTurn(find: () => Promise<Found | undefined>): Promise<void> {
    const { amendments, onChanged } = this.#options;
    const done = this.#last.then(async () => {
      let isDone = false;
      while (!isDone) isDone = await amendments.reads.run((read) => this.#read(find, read));
      onChanged();
    });
    this.#last = done.catch(() => {});
    return done;
  }

  /** False if all that was found has gone meanwhile: an empty window has no end from which to read on. */
  async #read(find: () => Promise<Found | undefined>, read: Read): Promise<boolean> {
    const { window, amendments } = this.#options;
    window.beginReading();
    try {
      const found = await find();
      if (found === undefined) return true;
      // Nobody is shown, not even for a moment, what was deleted or said otherwise since.
      await amendments.read(found.messages.filter(read.stands));
      if (read.isVoid) return true;
      const standing = found.messages.filter(read.stands);
      if (standing.length === 0 && found.messages.length > 0) return false;
      found.place(standing);
      return true;
    } finally {
      window.endReading();
    }
  }
}
